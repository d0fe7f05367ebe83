// generate: first draws what happens when, then lets probes, a ledger and DRBD observe it. Outages
// keep their distance from each other and from the events, so that each has one right description.
#include "tests/claims/generate.h"

#include <fmt/core.h>

#include <random>

#include "tests/claims/mishaps.h"

namespace ernstfall::claims {
namespace generator {
namespace {

using mocks::seconds_ns;

// `slow` and `flaky` let every third request through.
enum class Failing { errors, silence, slow, flaky };
enum class End { no_outage, itself, runbook, undo, repair, never };

struct Trouble {
  double from_s = 0;
  double until_s = 0;
  Failing failing = Failing::errors;
  std::string only = {};  // the one probe that fails; empty: all do
};

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : random_(seed), has_second_fault_(seed % 3 == 0) {}

  mocks::SyntheticRun make() {
    choose_scenario();
    play_fault();
    play_recovery();
    observe_service("webdav.write", period_s_);
    if (!one_in(4)) observe_service("webdav.read", period_s_);
    observe_service("http.get", std::min(period_s_, 0.5));
    write_ledger();
    observe_drbd();
    return {out_.finish(), mocks::two_node_cluster(), scenario_};
  }

 private:
  bool one_in(unsigned times) { return random_() % times == 0; }
  double between(double least, double most) {
    return least + ((most - least) * static_cast<double>(random_() % 10'000) / 10'000);
  }
  template <typename Item>
  Item one_of(std::initializer_list<Item> items) {
    return items.begin()[random_() % items.size()];
  }
  // Every probe has noticed a change by then.
  double margin_s() const { return timeout_s_ + (2 * period_s_) + 1; }
  void calm() { now_s_ += 5 + (2 * margin_s()) + between(0, 5); }
  bool is_power_cut() const { return scenario_.faults.front().fault == "node.power-off"; }

  void choose_scenario() {
    period_s_ = one_of({0.5, 1.0, 5.0});
    timeout_s_ = one_of({2.0, 5.0});
    end_ = one_of({End::no_outage, End::itself, End::itself, End::runbook, End::undo, End::undo,
                   End::repair, End::never});
    scenario_ = mocks::kill_prod_scenario(end_ == End::runbook);
    FaultStep& fault = scenario_.faults.front();
    if (end_ != End::runbook)
      fault.fault = one_of({"node.power-off", "net.isolate", "disk.fill", "net.throttle"});
    if (fault.fault == "net.isolate") fault.on = "load";
    scenario_.stable = std::chrono::seconds(5);
    scenario_.expect.rto_max = std::chrono::seconds(one_of({10, 45, 120, 600}));
    if (one_in(2)) scenario_.expect.back_after_max = std::chrono::seconds(one_of({10, 60}));
    if (one_in(2)) return;
    scenario_.expect.survives = Survives::if_able;
    out_.run_event(
        0.1, kinds::kSurvival,
        one_in(2) ? R"({"expected":true,"means":"a manager is set up"})" : R"({"expected":false})");
  }

  // It lasts until the next call of end_trouble().
  void begin_trouble() {
    Trouble trouble{now_s_, 1e6};
    trouble.failing = one_of({Failing::errors, Failing::silence, Failing::slow, Failing::flaky});
    if (one_in(3) || trouble.failing == Failing::slow) trouble.only = "webdav.write";
    if (one_in(12)) trouble.only = "webdav.read";
    troubles_.push_back(trouble);
    now_s_ += margin_s() + (3 * period_s_) + between(0, 30);
  }
  void end_trouble() {
    troubles_.back().until_s = now_s_;
    calm();
  }
  void further_outage(unsigned once_in) {
    if (troubles_.size() >= 4 || !one_in(once_in)) return;
    begin_trouble();
    end_trouble();
  }

  void take_step(std::string_view kind, const char* name, const char* node) {
    const std::string what = fmt::format(R"("step":"{}","node":"{}")", name, node);
    out_.run_event(now_s_, kind, "{" + what + R"(,"state":"begin"})");
    now_s_ += between(0.5, 3);
    out_.run_event(now_s_, kind, "{" + what + R"(,"state":"done"})");
  }
  void phase(const char* name) {
    out_.run_event(now_s_, kinds::kPhase, fmt::format(R"({{"phase":"{}"}})", name));
  }
  void fault_event(double at_s, std::string_view kind, std::size_t index = 0,
                   const std::string& more = "") {
    const FaultStep& fault = scenario_.faults.at(index);
    out_.run_event(at_s, kind,
                   fmt::format(R"({{"fault":"{}","node":"{}","index":{},"step":{}{}}})",
                               fault.fault, fault.on, index, index, more));
  }
  void inject(std::size_t index) {
    fault_event(now_s_ - 0.2, kinds::kFaultIntended, index);
    fault_event(now_s_, kinds::kFaultApplied, index);
    fault_event(now_s_ + 1, kinds::kFaultConfirmed, index,
                fmt::format(R"(,"effect_from_ns":{})", seconds_ns(now_s_)));
  }
  void undo(std::size_t index) {
    fault_event(now_s_, kinds::kFaultUndoBegin, index);
    fault_event(now_s_ + 1, kinds::kFaultUndone, index);
  }
  void inject_second_fault() {
    scenario_.faults.push_back({.fault = "net.throttle", .on = "mirror"});
    inject(1);
  }

  // After the first is over. Users notice nothing, are served again during it, or only after it.
  void play_second_fault() {
    inject_second_fault();
    const End end = one_of({End::no_outage, End::itself, End::undo});
    if (end == End::no_outage) calm();
    if (end != End::no_outage) begin_trouble();
    if (end == End::itself) end_trouble();
    undo(1);
    now_s_ += margin_s() + (3 * period_s_) + between(0, 20);
    if (end == End::undo) end_trouble();
  }

  void play_fault() {
    phase("baseline");
    now_s_ = effect_s_ = (22 * period_s_) + between(10, 12);
    out_.run_event(now_s_ - 1, kinds::kBaseline, R"({"ok":true})");
    inject(0);
    if (end_ == End::no_outage) return calm();
    // A cluster may also recover at first, and fail again before the undo.
    if (end_ == End::undo) further_outage(4);
    begin_trouble();
    if (end_ == End::runbook) {
      take_step(kinds::kOperatorStep, "promote mirror", "mirror");
      promoted_s_ = now_s_ - 0.2;
      now_s_ += 3 * period_s_;
      take_step(kinds::kOperatorStep, "start the service", "mirror");
    }
    if (end_ == End::itself && is_power_cut()) promoted_s_ = now_s_ - (3 * period_s_);
    if (end_ == End::itself || end_ == End::runbook) end_trouble();
  }

  void play_recovery() {
    const bool has_both =
        has_second_fault_ && (end_ == End::repair || end_ == End::never || one_in(3));
    if (has_both) {
      inject_second_fault();
      calm();
      undo(1);
    }
    undo(0);
    now_s_ += margin_s() + (3 * period_s_) + between(0, 20);
    connected_s_ = now_s_ - 1;
    if (end_ == End::repair) {
      now_s_ += between(20, 200);
      take_step(kinds::kOperatorRepair, "restart", "prod");
      now_s_ += margin_s() + (3 * period_s_);
    }
    if (end_ == End::undo || end_ == End::repair) end_trouble();
    if (has_second_fault_ && !has_both) play_second_fault();
    if (end_ != End::never) further_outage(2);
    whole_s_ = ++now_s_;
    out_.run_event(whole_s_ + 0.5, kinds::kRedundancy);
    now_s_ += margin_s();
    if (end_ != End::never) play_failback_and_inspection();
    end_s_ = now_s_ + 4;
    out_.run_event(end_s_, kinds::kWatchEnded);
  }

  void play_failback_and_inspection() {
    if (end_ != End::no_outage || !troubles_.empty()) further_outage(6);
    now_s_ += margin_s();
    if (end_ == End::runbook) {
      failback_s_ = now_s_;
      take_step(kinds::kOperatorRestore, "stop the service", "mirror");
      further_outage(1);
      now_s_ += margin_s();
    }
    phase("verify");
    now_s_ += margin_s();
    further_outage(4);
    // Sometimes the probes stop before the last recovery has lasted.
    if (!troubles_.empty() && troubles_.back().from_s > failback_s_ && one_in(4))
      now_s_ = troubles_.back().until_s - 1;
  }

  const Trouble* trouble_at(double at_s, const std::string& probe) const {
    for (const Trouble& trouble : troubles_)
      if (at_s >= trouble.from_s && at_s < trouble.until_s &&
          (trouble.only.empty() || trouble.only == probe))
        return &trouble;
    return nullptr;
  }

  void observe_service(const std::string& probe, double period_s) {
    const SourceId id = out_.source(probe, "", 1 / period_s, timeout_s_);
    const double first_s = between(0.2, 0.2 + period_s);
    for (int slot = 0; first_s + (slot * period_s) < end_s_; ++slot) {
      const double at_s = first_s + (slot * period_s);
      const Trouble* const trouble = trouble_at(at_s, probe);
      const Failing failing = trouble != nullptr ? trouble->failing : Failing::errors;
      const bool is_partial = failing == Failing::slow || failing == Failing::flaky;
      if (trouble == nullptr || (is_partial && slot % 3 == 0))
        out_.sample(id, seconds_ns(at_s), seconds_ns(between(0.02, 0.2)), Outcome::ok, 200);
      else if (failing == Failing::errors || failing == Failing::flaky)
        out_.sample(id, seconds_ns(at_s), seconds_ns(0.01), Outcome::failed, 503);
      else
        out_.sample(id, seconds_ns(at_s), seconds_ns(timeout_s_), Outcome::timeout, -28);
    }
  }

  void write_ledger() {
    const double loses_s = one_in(4) ? between(1, 8) : 0;
    const std::uint64_t stuck = one_in(4) ? 20 : 0;
    for (std::uint64_t seq = 1; static_cast<double>(seq) * period_s_ < end_s_ - 5; ++seq) {
      const double at_s = static_cast<double>(seq) * period_s_;
      out_.ledger(seq, LedgerStep::invoked, at_s);
      if (trouble_at(at_s, "webdav.write") != nullptr) continue;
      out_.ledger(seq, LedgerStep::acknowledged, at_s + 0.1, 201);
      const bool is_lost = at_s + 0.1 < effect_s_ && at_s > effect_s_ - loses_s;
      out_.ledger(seq,
                  is_lost        ? LedgerStep::lost
                  : seq == stuck ? LedgerStep::stuck
                                 : LedgerStep::found,
                  end_s_ + 60);
    }
  }

  // Only a power cut breaks the connection. The resync lasts until just before the failback.
  void observe_drbd() {
    const auto poll = [this](const char* node, double from_s, double until_s, bool is_primary) {
      mocks::detail::add_polls(out_, node, from_s, until_s, is_primary ? "Primary" : "Secondary",
                               "Connected", is_primary ? "Secondary" : "Primary", "UpToDate",
                               "Established");
    };
    out_.drbd_open("prod", 0.1, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
    out_.drbd_open("mirror", 0.1, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
    poll("prod", 1, is_power_cut() ? effect_s_ : end_s_, true);
    poll("mirror", 1, is_power_cut() ? effect_s_ : end_s_, false);
    if (!is_power_cut()) return;
    const bool has_moved = promoted_s_ > 0;
    out_.event(out_.source("drbd.state", "prod"), effect_s_ + 1, kinds::kDrbdStreamClosed);
    out_.drbd_connection("mirror", effect_s_ + 3, "Connecting", "Unknown");
    out_.drbd_peer("mirror", effect_s_ + 3, "Off", "DUnknown");
    if (has_moved) out_.drbd_role("mirror", promoted_s_, "Primary");
    out_.drbd_open("prod", connected_s_, has_moved ? "Secondary" : "Primary", "Connected",
                   has_moved ? "Primary" : "Secondary", "UpToDate", "UpToDate");
    out_.drbd_connection("mirror", connected_s_, "Connected", has_moved ? "Secondary" : "Primary");
    out_.drbd_peer("mirror", connected_s_, has_moved ? "SyncSource" : "SyncTarget", "Inconsistent");
    out_.drbd_peer("mirror", whole_s_, "Established", "UpToDate");
    poll("prod", whole_s_ + 0.1, end_s_, !has_moved);
    poll("mirror", whole_s_ + 0.1, end_s_, has_moved);
  }

  std::mt19937_64 random_;
  bool has_second_fault_;
  mocks::HistoryBuilder out_;
  Scenario scenario_;
  End end_ = End::no_outage;
  std::vector<Trouble> troubles_;
  double period_s_ = 0;
  double timeout_s_ = 0;
  double now_s_ = 0.2;
  double effect_s_ = 0;
  double promoted_s_ = 0;
  double connected_s_ = 0;
  double whole_s_ = 0;
  double failback_s_ = 1e6;
  double end_s_ = 0;
};

}  // namespace
}  // namespace generator

mocks::SyntheticRun generate_run(std::uint64_t seed) {
  mocks::SyntheticRun run = generator::Generator(seed).make();
  add_mishaps(run.history, seed);
  return run;
}

}  // namespace ernstfall::claims
