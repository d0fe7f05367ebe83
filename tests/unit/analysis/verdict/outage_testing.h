// outage_testing: a run told slot by slot, for tests of outages and their verdicts.
#pragma once

#include <fmt/core.h>

#include <sstream>

#include "harness/analysis/verdict/check.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::outage_testing {

using mocks::seconds_ns;
using namespace std::chrono_literals;

// By default a recovery has to last 5 s, and an outage may last 10 s.
class ToldRun {
 public:
  ToldRun() {
    scenario.stable = 5s;
    scenario.baseline = 20s;
    scenario.expect.rto_max = 10s;
  }

  // One slot a second from 0 s on, as "20. 8x 10.": `.` is good and `x` an error, both after 0.25 s;
  // `s` is good after 1.5 s, `t` a timeout after 2 s, `m` missed and `h` held back.
  ToldRun& probe(const std::string& slots, const std::string& kind = "webdav.write") {
    const SourceId id = out.source(kind, "", 1, 2);
    const std::map<char, std::pair<Outcome, double>> kinds{
        {'.', {Outcome::ok, 0.25}},  {'x', {Outcome::failed, 0.25}},
        {'s', {Outcome::ok, 1.5}},   {'t', {Outcome::timeout, 2}},
        {'m', {Outcome::missed, 0}}, {'h', {Outcome::held_back, 0}}};
    std::istringstream in(slots);
    int at_s = 0;
    char letter = 0;
    for (int count = 0; in >> count >> letter;)
      for (const auto [outcome, took_s] = kinds.at(letter); count > 0; --count)
        out.sample(id, seconds_ns(at_s++), seconds_ns(took_s), outcome);
    return *this;
  }
  // It is confirmed at once, and undone within half a second.
  ToldRun& fault(double effect_s, std::optional<double> undo_s = {}) {
    const std::string what = fmt::format(
        R"({{"fault":"net.isolate","node":"prod","index":{0},"step":{0},"effect_from_ns":{1}}})",
        faults_++, seconds_ns(effect_s));
    out.run_event(effect_s, kinds::kFaultConfirmed, what);
    if (!undo_s) return *this;
    out.run_event(*undo_s, kinds::kFaultUndoBegin, what);
    out.run_event(*undo_s + 0.5, kinds::kFaultUndone, what);
    return *this;
  }
  ToldRun& event(double at_s, std::string_view kind, const std::string& text = "{}") {
    out.run_event(at_s, kind, text);
    return *this;
  }
  ToldRun& killed() {
    out.history.truncated = true;
    return *this;
  }
  ToldRun& back_after_max(Nanos limit) {
    scenario.expect.back_after_max = limit;
    return *this;
  }

  CheckContext context() {
    history_ = mocks::HistoryBuilder(out).finish();
    return {history_, cluster, scenario};
  }
  CheckResult judge(const CheckType& check) { return run_check(check, context()); }
  Verdict verdict(const CheckType& check) { return judge(check).verdict; }
  RunOutages outages() { return context().outages; }

  mocks::HistoryBuilder out;
  Cluster cluster = mocks::two_node_cluster();
  Scenario scenario = mocks::kill_prod_scenario(false);

 private:
  History history_;
  int faults_ = 0;
};

}  // namespace ernstfall::outage_testing
