// audit_test: what each answer means, and what the audit makes of a sequence of them.
#include <limits>
#include <map>

#include "harness/execution/load/ledger_audit.h"
#include "tests/mocks/scheduler.h"
#include "tests/unit/execution/load/ledger_testing.h"

namespace ernstfall {
namespace {

using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;

HttpResponse status(int code, std::string body = "") {
  HttpResponse response;
  response.status = code;
  response.maybe_sent = true;
  response.body = std::move(body);
  return response;
}

HttpResponse no_answer() {
  HttpResponse response;
  response.curl_error = 7;
  response.error = "no connection";
  return response;
}

TEST(AuditAnswer, Table) {
  EXPECT_EQ(audit_answer(status(200, "body"), "body"), AuditAnswer::found);
  EXPECT_EQ(audit_answer(status(200, "bodY"), "body"), AuditAnswer::wrong);
  EXPECT_EQ(audit_answer(status(200, ""), "body"), AuditAnswer::wrong);
  EXPECT_EQ(audit_answer(status(404), "body"), AuditAnswer::lost);
  EXPECT_EQ(audit_answer(status(410), "body"), AuditAnswer::lost);
  EXPECT_EQ(audit_answer(status(425), "body"), AuditAnswer::processing);
  EXPECT_EQ(audit_answer(status(500), "body"), AuditAnswer::broken);
  EXPECT_EQ(audit_answer(status(507), "body"), AuditAnswer::broken);
  // Nothing of this is about the file.
  for (const int away : {301, 401, 403, 429, 502, 503, 504})
    EXPECT_EQ(audit_answer(status(away), "body"), AuditAnswer::away) << away;
  HttpResponse broken_off = status(200, "bo");
  broken_off.curl_error = 18;
  EXPECT_EQ(audit_answer(broken_off, "body"), AuditAnswer::away);
}

// Answers at once with what the script says for the n-th question about an entry.
class ScriptedEngine final : public HttpEngine {
 public:
  using Script = std::function<HttpResponse(const std::string& url, int nth)>;
  ScriptedEngine(const RunClock& clock, Script script)
      : clock_(clock), script_(std::move(script)) {}

  bool submit(HttpRequest request, Done done) override {
    ++asked;
    if (is_full) return false;
    HttpResponse response = script_(request.url, ++count_[request.url]);
    response.started = response.ended = clock_.now();
    done(response);
    return true;
  }
  Result<HttpResponse> perform(HttpRequest, const std::stop_token&) override {
    return fail(Errc::refused, "not scripted");
  }
  void cancel_all() override {}

  bool is_full = false;
  int asked = 0;

 private:
  const RunClock clock_;
  const Script script_;
  std::map<std::string, int> count_;
};

class Audit : sim::Scheduler, public testing::Test {
 protected:
  // One acknowledged entry, seq 7, or `entries_`; the steps that were recorded.
  std::vector<LedgerStep> steps(const ScriptedEngine::Script& script, Nanos longest) {
    return steps(std::make_unique<ScriptedEngine>(clock_, script), longest);
  }
  std::vector<LedgerStep> steps(std::unique_ptr<ScriptedEngine> engine, Nanos longest) {
    const testing_support::TempFolder temp;
    const auto history = *HistoryWriter::create(temp.path(), "run", clock_);
    const SourceId source =
        *history->define_source({0, "ledger.webdav", "ledger.webdav", "", 0, 0});
    const auto request = [](std::uint64_t seq) {
      HttpRequest get;
      get.url = std::to_string(seq);
      return get;
    };
    LedgerAudit audit{*history,    *engine, source,
                      seconds(10), request, [](std::uint64_t) { return std::string("body"); }};
    // A tenth of the real pauses: only their order matters here.
    for (Nanos* pause :
         {&audit.second_look, &audit.away_pause, &audit.first_pause, &audit.longest_pause})
      *pause /= 10;
    audit.patience = milliseconds(20);
    audit.first_word = Nanos(0);
    audit.say = [this](std::string_view text) { said_.emplace_back(text); };
    result_ = audit.run(entries_, Deadline::after(longest), std::stop_token());
    asked_ = engine->asked;
    std::vector<LedgerStep> found;
    const History recorded = *read_history(temp.path());
    for (const LedgerRecord& record : recorded.ledger) found.push_back(record.step);
    return found;
  }

  RunClock clock_;
  std::vector<LedgerBook::Entry> entries_{{7, true}};
  std::vector<std::string> said_;
  Status result_;
  int asked_ = 0;
};

using testing::ElementsAre;
using testing::IsEmpty;

// The entry is "7"; everything else is the control, which can be stored and read.
ScriptedEngine::Script with_control(const std::function<HttpResponse(int nth)>& entry) {
  return [entry](const std::string& url, int nth) {
    if (url == "7") return entry(nth);
    return nth == 1 ? status(201) : status(200, "body");
  };
}

TEST_F(Audit, LostIsWhatIsNotThereAfterAnotherFileWasRead) {
  EXPECT_THAT(steps(with_control([](int) { return status(404); }), minutes(1)),
              ElementsAre(LedgerStep::lost));
  EXPECT_TRUE(result_);
  EXPECT_THAT(steps(with_control([](int n) { return n == 1 ? status(404) : status(200, "body"); }),
                    minutes(1)),
              ElementsAre(LedgerStep::found));
}

// Planted: an ingress without its routes, which knows no path at all.
TEST_F(Audit, NothingIsLostWhereEveryPathIsUnknown) {
  for (const HttpResponse& answer : {status(404), status(200, "It works!"), status(500)}) {
    EXPECT_THAT(steps([answer](const std::string&, int) { return answer; }, seconds(1)), IsEmpty());
    ASSERT_FALSE(result_);
    EXPECT_EQ(result_.error().code, Errc::timeout);
  }
}

TEST_F(Audit, WrongIsWhatIsWrongAgainAfterAnotherFileWasRead) {
  EXPECT_THAT(steps(with_control([](int) { return status(200, "bodY"); }), minutes(1)),
              ElementsAre(LedgerStep::wrong));
  EXPECT_THAT(
      steps(with_control([](int n) { return status(200, n == 1 ? "bo" : "body"); }), minutes(1)),
      ElementsAre(LedgerStep::found));
}

TEST_F(Audit, ProcessingBrokenAndAwayEndWithTheFirstRealAnswer) {
  const auto script = [](const std::string&, int n) {
    if (n == 1) return no_answer();
    if (n == 2) return status(425);
    if (n == 3) return status(500);
    if (n == 4) return status(401);
    return status(200, "body");
  };
  EXPECT_THAT(steps(script, minutes(1)), ElementsAre(LedgerStep::found));
}

TEST_F(Audit, AStuckFileIsGivenUpOnceALaterOneWasProcessed) {
  for (const std::string stuck : {"7", "8"}) {
    const TimeNs began = clock_.now();
    entries_ = {{7, true, began}, {8, true, began}};
    const auto script = [&stuck](const std::string& url, int) {
      return url == stuck ? status(425) : status(200, "body");
    };
    EXPECT_THAT(steps(script, minutes(6)), ElementsAre(LedgerStep::found, LedgerStep::stuck));
    // The newest file may still be waiting in a queue.
    EXPECT_NEAR(to_seconds(clock_.now() - began), stuck == "7" ? 60 : 360, 1);
  }
}

TEST_F(Audit, OneErrorInsideTheServiceIsNotYetUnreadable) {
  EXPECT_THAT(steps([](const std::string&, int) { return status(500); }, milliseconds(20)),
              IsEmpty());
  ASSERT_FALSE(result_);
  EXPECT_EQ(result_.error().code, Errc::timeout);
  EXPECT_THAT(steps(with_control([](int) { return status(500); }), seconds(2)),
              ElementsAre(LedgerStep::unreadable));
  EXPECT_TRUE(result_);
}

TEST_F(Audit, ErrorsJustBeforeAnOutageAreNotLosses) {
  EXPECT_THAT(steps([](const std::string&, int n) { return n < 5 ? status(500) : status(503); },
                    seconds(1)),
              IsEmpty());
  EXPECT_FALSE(result_);
}

TEST_F(Audit, AServiceThatIsAwayIsAskedNowAndThen) {
  EXPECT_THAT(steps([](const std::string&, int) { return no_answer(); }, seconds(1)), IsEmpty());
  EXPECT_LE(asked_, 21);
  EXPECT_GE(asked_, 2);
}

// The file that the audit stores when it has none that can be read.
bool is_control(const std::string& url) {
  return url == std::to_string(std::numeric_limits<std::uint64_t>::max());
}

TEST_F(Audit, TheOnlyFileIsUnreadableWhenAnotherOneCanBeStoredAndRead) {
  for (const HttpResponse& refusal : {status(502), no_answer()}) {
    const auto script = [&refusal](const std::string& url, int n) {
      if (!is_control(url)) return refusal;
      return n == 1 ? status(201) : status(200, "body");
    };
    EXPECT_THAT(steps(script, minutes(1)), ElementsAre(LedgerStep::unreadable));
    EXPECT_TRUE(result_);
  }
}

TEST_F(Audit, TheOnlyFileIsUnknownWhenNoOtherCanBeRead) {
  const auto script = [](const std::string& url, int n) {
    return is_control(url) && n == 1 ? status(201) : status(502);
  };
  EXPECT_THAT(steps(script, milliseconds(500)), IsEmpty());
  EXPECT_FALSE(result_);
}

TEST_F(Audit, AFileOfTheLedgerIsTheControlWhereNothingCanBeStored) {
  entries_ = {{1, true}, {2, true}};
  const auto script = [](const std::string& url, int) {
    if (is_control(url)) return status(507);
    return url == "2" ? status(200, "body") : status(502);
  };
  EXPECT_THAT(steps(script, minutes(1)), ElementsAre(LedgerStep::found, LedgerStep::unreadable));
}

// Planted: no file is lost, and the service is away for some requests again and again; for every
// other one, when an ingress takes two backends in turn and one of them is dead.
TEST_F(Audit, AServiceThatComesAndGoesLosesNothing) {
  for (const std::uint64_t files : {2U, 3U, 20U}) {
    entries_.clear();
    for (std::uint64_t seq = 0; seq < files; ++seq) entries_.push_back({seq, true});
    for (const auto& [stretch, phase] :
         {std::pair(1, 0), std::pair(1, 1), std::pair(2, 0), std::pair(7, 0)}) {
      int asked = phase;
      const auto script = [&asked, every = stretch](const std::string&, int) {
        return asked++ / every % 2 == 0 ? status(502) : status(200, "body");
      };
      EXPECT_THAT(steps(script, minutes(2)),
                  testing::AllOf(testing::SizeIs(files), testing::Each(LedgerStep::found)))
          << files << " files, " << stretch << ", " << phase;
      EXPECT_TRUE(result_);
    }
  }
}

TEST_F(Audit, SaysWhatItWaitsFor) {
  const auto script = [this](const std::string&, int) {
    return said_.empty() ? status(425) : status(200, "body");
  };
  EXPECT_THAT(steps(script, minutes(1)), ElementsAre(LedgerStep::found));
  EXPECT_THAT(said_, ElementsAre(testing::StartsWith(
                         "1 of 1 attempted writes are still to be checked (1 still being "
                         "processed); asking again for up to ")));
}

TEST_F(Audit, AnEngineThatIsFullIsNotAskedInALoop) {
  auto engine = std::make_unique<ScriptedEngine>(clock_, nullptr);
  engine->is_full = true;
  EXPECT_THAT(steps(std::move(engine), milliseconds(200)), IsEmpty());
  EXPECT_LE(asked_, 5);
}

}  // namespace
}  // namespace ernstfall
