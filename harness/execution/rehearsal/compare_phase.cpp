// compare_phase: after a rehearsal, compares the next part of the Primary's and each standby's disk.
#include "harness/execution/faults/fault.h"
#include "harness/execution/rehearsal/rehearsal.h"
#include "harness/execution/rehearsal/replicas.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kCompareCallMax = std::chrono::minutes(10);  // scaled
constexpr Nanos kCompareAllMax = std::chrono::hours(24 * 30);

class DiskComparison {
 public:
  DiskComparison(RunContext& run, const PlannedStep& planned, bool every_block)
      : run_(run),
        planned_(planned),
        every_block_(every_block),
        standby_(planned.plans.front().node) {}

  void go() {
    auto coverage = load_coverage(file());
    if (!coverage) return record(tl::unexpected(coverage.error()), {});
    coverage->expire(began_unix_s_);
    const Status compared = compare(*coverage);
    coverage->expire(began_unix_s_);
    Result<Text> verdict = judge_coverage(*coverage, began_unix_s_);
    // What earlier nights proved or found still holds.
    if (!compared && compared.error().code != Errc::cancelled) {
      const Text why = message_of(compared.error());
      verdict = verdict
                    ? Result<Text>(with_note(*verdict, why))
                    : fail_with(verdict.error().code, with_note(message_of(verdict.error()), why));
    }
    record(verdict, coverage_numbers(*coverage, began_unix_s_));
  }

 private:
  // Named after both nodes in a fixed order, so that a switchover loses no finding.
  std::filesystem::path file() const {
    return run_.options.runs_root /
           fmt::format("compared-{}-{}-{}-{}.json", run_.cluster.name, run_.cluster.drbd->resource,
                       std::min(primary_, standby_), std::max(primary_, standby_));
  }

  void record(const Result<Text>& verdict, nlohmann::json numbers) {
    record_rehearsal_step(run_, standby_, "blocks", verdict, std::move(numbers));
  }

  CompareBudget budget() const {
    if (every_block_) return {Deadline::after(kCompareAllMax)};
    const FaultType& type = *find_fault(planned_.step.fault);
    CompareBudget budget{Deadline::after(
        param_of(type, planned_.step, "compare_time").value_or(ParamValue()).duration())};
    if (const auto bytes = param_of(type, planned_.step, "compare"))
      budget.bytes = static_cast<std::uint64_t>(bytes->number);
    return budget;
  }

  Status compare(Coverage& coverage) {
    CompareBudget limits = budget();
    if (limits.bytes == 0 || limits.deadline.expired())
      return fail_with(Errc::unsupported, Msg::reh_turned_off);
    if (run_.stopped() || run_.aborted) return fail_with(Errc::unsupported, Msg::reh_not_reached);
    run_.phase("compare", fmt::format("the blocks in use on {} and {}", primary_, standby_));
    run_.traffic->stop_load();
    limits.began_unix_s = began_unix_s_;
    limits.advanced = [&](std::uint64_t bytes) {
      show_progress(bytes, std::min(limits.bytes, coverage.used_bytes), limits.deadline);
      return save_coverage(file(), coverage).and_then([&] {
        return check_window_now(run_.cluster);
      });
    };
    Status compared;
    while_guarded(run_, run_.stop, [&](const std::stop_token& stop) {
      compared = compare_blocks({on(primary_, stop), on(standby_, stop), *run_.cluster.drbd},
                                limits, coverage);
    });
    run_.traffic->ease_probes(false);
    run_.progress.advance(1, {});
    ERNSTFALL_CHECK(save_coverage(file(), coverage));
    return compared;
  }

  NodeCall on(const std::string& node, const std::stop_token& stop) const {
    return [this, node, stop](std::string_view script, const Argv& call) {
      return call_node(run_.nodes, {node, planned_.plans.front().dead_man->token}, script, call,
                       run_.within(kCompareCallMax), stop);
    };
  }

  void show_progress(std::uint64_t bytes, std::uint64_t all_bytes, Deadline deadline) {
    if (bytes >= all_bytes) return;
    progress_.take(steady_now(), all_bytes - bytes);
    run_.traffic->ease_probes(progress_.elapsed() > run_.cluster.scaled(kLongTransfer));
    if (const auto left = progress_.time_left())
      run_.progress.advance(static_cast<double>(bytes) / static_cast<double>(all_bytes),
                            fmt::format("{} of {} compared, about {} left", format_bytes(bytes),
                                        format_bytes(all_bytes),
                                        format_roughly(std::min(*left, deadline.remaining()))));
  }

  RunContext& run_;
  const PlannedStep& planned_;
  const bool every_block_;
  const std::string standby_;
  const std::string primary_ = run_.plan.state.primary();
  ResyncProgress progress_;
  const std::int64_t began_unix_s_ = unix_now_s();
};

}  // namespace

void compare_standby_disks(RunContext& run, bool every_block) {
  if (is_upgrade_trial(run.scenario)) return;
  std::set<std::string> standbys;
  for (const PlannedStep& planned : run.plan.faults)
    if (rehearses(planned.step) && standbys.insert(planned.plans.front().node).second)
      DiskComparison(run, planned, every_block).go();
}

}  // namespace ernstfall
