// context: what every phase asks and reports.
#include "harness/execution/run/context.h"

#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

bool RunContext::service_stable() const {
  return !watches_service(scenario) || board->service_stable(clock.now(), scenario.stable.count());
}

bool RunContext::wait_until_stable(Deadline deadline, const std::stop_token& end) const {
  return poll_until(deadline, kLookPeriod, end, [this] { return service_stable(); });
}

void RunContext::event(std::string_view kind, const nlohmann::json& fields) {
  (void)board->record(source, kind, fields);
}

void RunContext::abort(const Text& why) {
  aborted = true;
  progress.warn(why.english());
  event(kinds::kAborted, put_message("why", why, {}));
}

void RunContext::set_emergency(const Text& why) {
  if (emergency.exchange(!why.empty()) == !why.empty()) return;
  event(kinds::kEmergency, put_message("why", why, {}));
  if (why.empty())
    progress.note("users are served again");
  else
    progress.warn("EMERGENCY: users are not served: " + why.english());
}

void RunContext::phase(std::string_view name, const std::string& text) {
  progress.phase(name, text);
  event(kinds::kPhase, {{"phase", name}});
}

void RunContext::report_residue(const StateDifference& difference) {
  if (difference.ours) {
    volume_is_dead = volume_is_dead || difference.section == kinds::kRefusedWrites;
    progress.warn("residue: " + difference.text());
  } else {
    progress.note("not by this run: " + difference.text());
  }
  event(difference.ours ? kinds::kResidue : kinds::kNote, {{"node", difference.node},
                                                           {"section", difference.section},
                                                           {"was", difference.was},
                                                           {"is", difference.is}});
}

StepReport RunContext::step_report(std::string_view kind) {
  return [this, kind](const RemoteAction& step, std::string_view state, const std::string& detail) {
    if (state == "begin")
      progress.note(fmt::format("{}: {} on {}",
                                kind == kinds::kOperatorRepair ? "repair" : "operator", step.name,
                                step.node));
    if (!detail.empty()) progress.warn(detail);
    event(kind, {{"step", step.name}, {"node", step.node}, {"state", state}, {"detail", detail}});
  };
}

}  // namespace ernstfall
