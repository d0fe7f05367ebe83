// ledger_test: writes, losses and silences of the fake service, and what the verdict makes of them.
#include <thread>

#include "harness/execution/load/ledger_audit.h"
#include "probes/service_folder.h"
#include "tests/mocks/patient_engine.h"
#include "tests/unit/execution/load/ledger_testing.h"

namespace ernstfall {
namespace {

using load_testing::eventually;
using load_testing::kRunFolder;
using load_testing::kRunId;
using load_testing::kWriter;
using load_testing::LedgerTest;
using load_testing::path_of;
using mocks::FakeWebdav;
using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

TEST_F(LedgerTest, CleanServiceLosesNothing) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(60));
  record_fault();
  ledger_->stop();
  const auto status = audit(minutes(2));
  ASSERT_TRUE(status) << to_string(status.error());
  const RpoResult rpo = measured();
  EXPECT_EQ(rpo.acknowledged, service_.acknowledged().size());
  EXPECT_EQ(rpo.indeterminate, 0U);
  EXPECT_EQ(rpo.unaudited, 0U);
  EXPECT_TRUE(rpo.lost_writes.empty());
  EXPECT_EQ(judged().verdict, Verdict::pass) << judged().message;
  EXPECT_EQ(service_.content(path_of(7)), ledger_body(kRunId, kWriter, 7, spec_.size_bytes));
}

TEST_F(LedgerTest, BusyClientsAreRecordedAndKeepToTheirBytes) {
  spec_.rate_hz = 0.001;
  spec_.size_bytes = 256U << 10U;
  start_ledger();
  Thread busy([this](const std::stop_token& stop) { ledger_->upload_busily(3, stop); });
  ASSERT_TRUE(wait_for_acknowledged(8));
  EXPECT_FALSE(eventually(seconds(1), [this] { return count(LedgerStep::invoked) > 8 + 1; }));
}

TEST_F(LedgerTest, BusyClientsGiveUpOnAServiceThatFails) {
  spec_.rate_hz = 0.001;
  start_ledger();
  service_.set_gateway(429);
  ledger_->upload_busily(3, std::stop_token());
  const std::size_t tried = count(LedgerStep::invoked);
  EXPECT_GE(tried, 3U);
  ledger_->upload_busily(3, std::stop_token());
  EXPECT_EQ(count(LedgerStep::invoked), tried);
}

TEST_F(LedgerTest, BusyClientsTakeTurnsAtASlowService) {
  spec_.rate_hz = 0.001;
  spec_.timeout = seconds(4);
  service_.set_offers_tus(false);
  service_.set_one_worker(std::chrono::milliseconds(1100));
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(1));
  Thread busy([this](const std::stop_token& stop) { ledger_->upload_busily(3, stop); });
  ASSERT_TRUE(wait_for_acknowledged(3));
  int open = 0;
  const History history = recorded();
  for (const LedgerRecord& record : history.ledger) {
    open += record.step == LedgerStep::invoked ? 1 : -1;
    EXPECT_LE(open, 1);
  }
}

TEST_F(LedgerTest, UploadsByTusOnlyWhereTheServiceOffersIt) {
  for (const bool offers_tus : {true, false}) {
    service_.set_offers_tus(offers_tus);
    const std::size_t before = count(LedgerStep::acknowledged);
    start_ledger();
    ASSERT_TRUE(wait_for_acknowledged(before + 3));
    ledger_->stop();
    EXPECT_EQ(recorded().ledger.back().detail, offers_tus ? "TUS" : "");
  }
}

TEST_F(LedgerTest, UnderTusOnlyTheFullOffsetAcknowledges) {
  std::atomic<int> pieces = 0;
  const mocks::HttpServer server([&](const mocks::HttpServer::Received& request) {
    const bool keeps_all = request.method == "PATCH" && ++pieces % 2 == 0;
    return mocks::HttpServer::Answer{
        .status = 201,
        .headers = {"Tus-Extension: creation", "Location: /data/x",
                    fmt::format("Upload-Offset: {}", keeps_all ? request.body.size() : 0)}};
  });
  cluster_.service->url = server.url();
  start_ledger();
  ASSERT_TRUE(eventually(seconds(60), [&] { return pieces >= 6; }));
  ledger_->stop();
  EXPECT_EQ(count(LedgerStep::acknowledged), static_cast<std::size_t>(pieces / 2));
  EXPECT_GE(count(LedgerStep::indeterminate), 3U);
}

TEST_F(LedgerTest, FindsExactlyTheWritesThatWereDropped) {
  service_.drop_every(50);
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(110));
  record_fault();
  ledger_->stop();
  ASSERT_TRUE(audit(minutes(2)));
  std::set<std::string> dropped;
  for (const auto& entry : service_.acknowledged())
    if (entry.dropped) dropped.insert(entry.path);
  EXPECT_GE(dropped.size(), 2U);
  EXPECT_EQ(lost_paths(), dropped);
  for (const LostWrite& write : measured().lost_writes) EXPECT_EQ(write.found_as, LedgerStep::lost);
  EXPECT_EQ(judged().verdict, Verdict::fail);
}

TEST_F(LedgerTest, FindsExactlyTheWritesThatWereCorrupted) {
  service_.corrupt_every(25);
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(60));
  record_fault();
  ledger_->stop();
  ASSERT_TRUE(audit(minutes(2)));
  std::set<std::string> corrupted;
  for (const auto& entry : service_.acknowledged())
    if (entry.corrupted) corrupted.insert(entry.path);
  EXPECT_GE(corrupted.size(), 2U);
  EXPECT_EQ(lost_paths(), corrupted);
  for (const LostWrite& write : measured().lost_writes)
    EXPECT_EQ(write.found_as, LedgerStep::wrong);
  EXPECT_EQ(judged().verdict, Verdict::fail);
}

// What a power cut did to a real service: everything younger than some seconds is gone, or is
// listed and cannot be read.
class PowerCut : public LedgerTest, public testing::WithParamInterface<FakeWebdav::Loss> {};

TEST_P(PowerCut, LosesTheYoungestAcknowledgements) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(30));
  const SteadyTime kept_until = std::chrono::steady_clock::now();
  ASSERT_TRUE(wait_for_acknowledged(service_.acknowledged().size() + 30));
  record_fault();
  service_.power_cut(std::chrono::steady_clock::now() - kept_until, GetParam());
  ledger_->stop();
  service_.come_back();
  ASSERT_TRUE(audit(seconds(15)));
  std::set<std::string> kept;
  for (const auto& entry : service_.acknowledged())
    if (entry.at <= kept_until) kept.insert(entry.path);
  const RpoResult rpo = measured();
  EXPECT_GE(rpo.lost_writes.size(), 20U);
  EXPECT_EQ(rpo.unaudited, 0U);
  for (const std::string& path : lost_paths()) EXPECT_EQ(kept.count(path), 0U) << path;
  const bool gone = GetParam() == FakeWebdav::Loss::gone;
  for (const LostWrite& write : rpo.lost_writes)
    EXPECT_EQ(write.found_as, gone ? LedgerStep::lost : LedgerStep::unreadable);
  EXPECT_EQ(judged().verdict, Verdict::fail);
}

INSTANTIATE_TEST_SUITE_P(Losses, PowerCut,
                         testing::Values(FakeWebdav::Loss::gone, FakeWebdav::Loss::unreadable));

// What a power cut did to another one: nine files of ten answer 502 through the ingress, or nothing
// at all, and the others are read as before.
class HiddenLoss : public LedgerTest, public testing::WithParamInterface<FakeWebdav::Loss> {};

TEST_P(HiddenLoss, IsALossWhileOtherFilesAreRead) {
  cluster_.time_scale = 0.01;  // of the time for which a file must be refused
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(41));
  record_fault();
  ledger_->stop();
  std::set<std::string> lost;
  const auto acknowledged = service_.acknowledged();
  for (std::size_t i = 4; i < acknowledged.size(); ++i) {
    service_.lose(acknowledged[i].path, GetParam());
    lost.insert(acknowledged[i].path);
  }
  const auto status = audit(minutes(2));
  ASSERT_TRUE(status) << to_string(status.error());
  EXPECT_EQ(lost_paths(), lost);
  const RpoResult rpo = measured();
  EXPECT_EQ(rpo.unaudited, 0U);
  for (const LostWrite& write : rpo.lost_writes) EXPECT_EQ(write.found_as, LedgerStep::unreadable);
  EXPECT_EQ(judged().verdict, Verdict::fail) << judged().message;
}

INSTANTIATE_TEST_SUITE_P(Losses, HiddenLoss,
                         testing::Values(FakeWebdav::Loss::bad_gateway,
                                         FakeWebdav::Loss::no_answer));

TEST_F(LedgerTest, WritesThatHangAreIndeterminateAndNeverLost) {
  spec_.timeout = seconds(2);  // so that each request reaches the service
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(30));
  record_fault();
  service_.set_frozen(true);
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return count(LedgerStep::indeterminate) >= 10; }));
  ledger_->stop();
  const std::size_t before_thaw = service_.files();
  service_.set_frozen(false);
  // Nobody waits for them any more, and they are committed all the same.
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return service_.files() >= before_thaw + 10; }));
  ASSERT_TRUE(audit(minutes(2)));
  const RpoResult rpo = measured();
  EXPECT_GE(rpo.indeterminate, 10U);
  EXPECT_TRUE(rpo.lost_writes.empty());
  EXPECT_GT(count(LedgerStep::found), rpo.acknowledged);  // recorded, though nobody is judged by it
  EXPECT_EQ(judged().verdict, Verdict::pass) << judged().message;
}

TEST_F(LedgerTest, HungUncommittedWritesAreNotLosses) {
  spec_.timeout = milliseconds(200);
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(30));
  record_fault();
  service_.set_frozen(true);
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return count(LedgerStep::indeterminate) >= 5; }));
  ledger_->stop();
  service_.go_away();
  service_.set_frozen(false);
  service_.come_back();
  ASSERT_TRUE(audit(minutes(2)));
  EXPECT_GE(count(LedgerStep::lost), 5U);
  EXPECT_TRUE(measured().lost_writes.empty());
  EXPECT_EQ(judged().verdict, Verdict::pass) << judged().message;
}

TEST_F(LedgerTest, ProcessingForEverIsStuckAndUnknown) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(30));
  record_fault();
  ledger_->stop();
  service_.set_processing("ledger.webdav-3", 2);  // 3, 30 and so on are only slow
  service_.set_processing("ledger.webdav-4", -1);
  ASSERT_TRUE(audit(seconds(6)));
  const RpoResult rpo = measured();
  EXPECT_GE(rpo.stuck, 1U);
  EXPECT_TRUE(rpo.lost_writes.empty());
  EXPECT_EQ(rpo.unaudited, 0U);
  EXPECT_EQ(judged().verdict, Verdict::unknown);
  std::set<std::string> stuck;
  std::set<std::string> expected;
  for (const LedgerRecord& record : recorded().ledger) {
    if (record.step == LedgerStep::stuck) stuck.insert(path_of(record.seq));
    const bool meant = path_of(record.seq).find("ledger.webdav-4") != std::string::npos;
    if (record.step == LedgerStep::acknowledged && meant) expected.insert(path_of(record.seq));
  }
  EXPECT_EQ(stuck, expected);
}

TEST_F(LedgerTest, ServiceThatIsAwayAtTheAuditIsUnknownAndNotHammered) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(40));
  record_fault();
  ledger_->stop();
  for (const int gateway : {503, 0}) {
    service_.set_gateway(gateway);
    if (gateway == 0) service_.go_away();
    const std::size_t before = service_.requests();
    const auto status = audit(seconds(2));
    ASSERT_FALSE(status);
    EXPECT_EQ(status.error().code, Errc::timeout);
    // The first eight at once, then one every pause.
    EXPECT_LE(service_.requests() - before,
              LedgerAudit::kMaxInFlight + 2 + seconds(2) / milliseconds(500));
    const RpoResult rpo = measured();
    EXPECT_EQ(rpo.unaudited, rpo.acknowledged);
    EXPECT_TRUE(rpo.lost_writes.empty());
    EXPECT_EQ(judged().verdict, Verdict::unknown);
  }
}

TEST_F(LedgerTest, AuditWaitsForAServiceThatComesBackLate) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(40));
  record_fault();
  ledger_->stop();
  service_.go_away();
  Status status;
  std::thread auditor([&] { status = audit(minutes(2)); });
  const auto asked = [&](std::size_t more) {
    const std::size_t now = service_.requests();
    return eventually(std::chrono::seconds(60),
                      [&, now] { return service_.requests() >= now + more; });
  };
  service_.set_gateway(502);
  service_.come_back();
  EXPECT_TRUE(asked(2));
  service_.set_booting(true);  // good credentials, and 401
  service_.set_gateway(0);
  EXPECT_TRUE(asked(2));
  service_.set_booting(false);
  auditor.join();
  ASSERT_TRUE(status) << to_string(status.error());
  EXPECT_EQ(measured().unaudited, 0U);
  EXPECT_EQ(judged().verdict, Verdict::pass) << judged().message;
}

TEST_F(LedgerTest, AuditStopsWhenTold) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(5));
  ledger_->stop();
  service_.set_gateway(503);
  std::stop_source stop;
  std::thread stopper([&] {
    const std::size_t now = service_.requests();
    (void)eventually(std::chrono::seconds(60), [&, now] { return service_.requests() > now; });
    stop.request_stop();
  });
  const auto status = ledger_->audit(Deadline::after(minutes(5)), stop.get_token());
  stopper.join();
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().code, Errc::cancelled);
}

TEST_F(LedgerTest, RefusedWritesAreNotCountedAsLost) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(30));
  service_.set_full(true);
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return count(LedgerStep::refused) >= 5; }));
  service_.set_full(false);
  record_fault();
  service_.go_away();  // nobody listens: surely not stored
  const std::size_t refused = count(LedgerStep::refused);
  ASSERT_TRUE(eventually(std::chrono::seconds(60),
                         [&] { return count(LedgerStep::refused) >= refused + 5; }));
  ledger_->stop();
  service_.come_back();
  ASSERT_TRUE(audit(minutes(2)));
  EXPECT_GE(measured().refused, 10U);
  EXPECT_EQ(judged().verdict, Verdict::pass) << judged().message;
}

TEST_F(LedgerTest, ErrorsInsideTheServiceAreIndeterminate) {
  start_ledger();
  service_.set_read_only(true);
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return count(LedgerStep::indeterminate) >= 5; }));
}

TEST_F(LedgerTest, CleanupRemovesTheFolderAndToleratesThatItIsGone) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(10));
  ledger_->stop();
  EXPECT_TRUE(service_.has_folder(kRunFolder));
  for (int round = 0; round < 2; ++round) {
    const auto status = remove_service_folder(*http_, *cluster_.service, kRunId,
                                              Deadline::after(seconds(60)), std::stop_token());
    ASSERT_TRUE(status) << to_string(status.error());
    EXPECT_FALSE(service_.has_folder(kRunFolder));
    EXPECT_EQ(service_.files(), 0U);
  }
}

TEST_F(LedgerTest, StartWaitsForAServiceThatBoots) {
  cluster_.time_scale = 0.2;  // the third login is tried shortly before a scaled 75 s are over
  service_.set_booting(true);
  std::thread boot([&] {
    (void)eventually(std::chrono::seconds(60), [&] { return service_.requests() >= 2; });
    service_.set_booting(false);
  });
  start_ledger();
  boot.join();
  EXPECT_TRUE(wait_for_acknowledged(1));
}

TEST_F(LedgerTest, StartGivesASlowServiceAsLongAsTheClusterAndTheLoadSay) {
  for (const auto& [scale, least] : {std::pair(10.0, seconds(50)), std::pair(1.0, seconds(30))}) {
    mocks::PatientEngine engine;
    cluster_.time_scale = scale;
    spec_.timeout = seconds(30);
    const auto ledger =
        Ledger::start(*history_, engine, cluster_, kRunId, kWriter, spec_, std::stop_token());
    ASSERT_TRUE(ledger) << to_string(ledger.error());
    EXPECT_THAT(engine.timeouts, testing::Each(testing::Ge(least)));
    EXPECT_FALSE(engine.timeouts.empty());
  }
}

TEST_F(LedgerTest, TheAuditHasTimeForAServiceThatIsSlowerThanAWriteMayBe) {
  mocks::PatientEngine engine;
  spec_.timeout = milliseconds(50);
  const auto ledger =
      Ledger::start(*history_, engine, cluster_, kRunId, kWriter, spec_, std::stop_token());
  ASSERT_TRUE(ledger) << to_string(ledger.error());
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return count(LedgerStep::acknowledged) > 0; }));
  (*ledger)->stop();
  ASSERT_TRUE((*ledger)->audit(Deadline::after(minutes(2)), std::stop_token()));
  EXPECT_THAT(engine.reads, testing::Each(testing::Ge(seconds(5))));
  EXPECT_FALSE(engine.reads.empty());
}

TEST_F(LedgerTest, StartSaysWhyTheServiceDoesNotLetIt) {
  service_.set_gateway(503);
  cluster_.time_scale = 0.05;
  const auto ledger =
      Ledger::start(*history_, *http_, cluster_, kRunId, kWriter, spec_, std::stop_token());
  ASSERT_FALSE(ledger);
  EXPECT_EQ(ledger.error().code, Errc::unreachable);
  EXPECT_NE(ledger.error().what.find("HTTP 503"), std::string::npos) << ledger.error().what;
  EXPECT_EQ(to_string(ledger.error()).find(FakeWebdav::kPassword), std::string::npos);
}

TEST_F(LedgerTest, MayEndWhileWritesHang) {
  start_ledger();
  ASSERT_TRUE(wait_for_acknowledged(5));
  service_.set_frozen(true);
  const std::size_t seen = service_.requests();
  ASSERT_TRUE(
      eventually(std::chrono::seconds(60), [&] { return service_.requests() >= seen + 5; }));
  ledger_.reset();
  http_.reset();  // ends what is in flight; the answers still find the book
  EXPECT_GE(count(LedgerStep::indeterminate), 5U);
}

}  // namespace
}  // namespace ernstfall
