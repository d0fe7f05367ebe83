// live_board: passes everything on to the history, and keeps the latest state of each source in
// memory, for the live view and for the runner's waiting ("is the service stable again?"). Never
// judges: the verdict comes from the history alone.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/path/pod_states.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/text.h"
#include "probes/probe.h"

namespace ernstfall {

struct SourceView {
  Source source;
  std::uint64_t good = 0;
  std::uint64_t bad = 0;
  std::uint64_t missed = 0;
  std::optional<TimeNs>
      good_since;                   // scheduled time of the first good sample of the present streak
  std::optional<TimeNs> bad_since;  // start of the current bad streak
  std::uint64_t good_in_a_row = 0;
  std::optional<TimeNs> failing_since;  // end of the first bad sample of the latest bad streak
  TimeNs good_from = 0;                 // arrival of the good streak's first answer
  TimeNs good_until = 0;                // arrival of its last
  TimeNs last_ended = 0;
  TimeNs last_latency_ns = 0;
  std::int32_t last_code = 0;
  std::string last_detail;
  std::string last_failure;
  bool was_turned_away = false;  // by a rate limit or a ban
  std::string client_defect;     // of the latest request

  // Probes as a user would, not one node.
  bool is_service() const { return service_rank(source) > 0; }
  // The provider may be another server, whose answers say nothing for the service.
  bool is_login_provider() const { return source.kind == kLoginProvider.name; }
};

// What the ledgers and watchers have told so far.
struct Tally {
  std::uint64_t acknowledged_writes = 0;
  std::optional<TimeNs> first_acknowledged_at;
  std::uint64_t broken_files = 0;             // see the check of that name
  std::optional<std::uint64_t> drbd_changes;  // of state; none: no event stream is being read
  std::string split_brain;                    // the DRBD line reporting it
  bool misses_kubernetes =
      false;  // its API has told of the nodes, but not since the watch last broke
};

class LiveBoard final : public HistoryWriter {
 public:
  explicit LiveBoard(HistoryWriter& inner) : inner_(inner) {}

  const RunClock& clock() const override { return inner_.clock(); }
  Result<SourceId> define_source(Source source) override;
  Status append(const Sample& sample) override;
  Status append(const Event& event) override;
  Status append(const LedgerRecord& record) override;
  Status sync() override { return inner_.sync(); }
  Status close() override { return inner_.close(); }

  std::vector<SourceView> views() const;
  // Every service source has answered well for `stable_ns` without a break, as the report counts
  // it, and is still being probed.
  bool service_stable(TimeNs now, TimeNs stable_ns) const;
  // Stable again: one of them was bad after `moment`, or still was.
  bool service_recovered(TimeNs moment, TimeNs now, TimeNs stable_ns) const;
  // The first service source that is not stable, in words; empty when all are.
  Text service_trouble(TimeNs now, TimeNs stable_ns) const;
  // By the latest upload trial that showed anything; see upload_watch.h.
  bool uploads_are_unreadable() const;
  // The service has answered well only since the latest trial began, so it may not process uploads.
  bool awaits_upload_trial() const;
  Tally tally() const;
  // Returns at the ledger's next acknowledgement, or at the deadline.
  void wait_for_acknowledgement(Deadline deadline, const std::stop_token& stop);
  // Nodes are probed, and none of them answers.
  bool sees_no_node() const;
  // Whether a node other than these has become DRBD Primary since `moment`.
  bool promoted_since(TimeNs moment, const std::vector<std::string>& except) const;
  std::vector<PodState> pods() const;
  // Start of the current outage of all service sources; nullopt: one is not bad, or none exist.
  std::optional<TimeNs> service_down_since() const;
  // The earliest start of a service source's current failures; nullopt: none fails now.
  std::optional<TimeNs> service_troubled_since() const;
  // Since when all service requests have succeeded; nullopt: not the case now.
  std::optional<TimeNs> service_good_since() const;
  // The earliest start of a probe's latest run of failures, of those after `moment`.
  std::optional<TimeNs> service_failing_since(TimeNs moment) const;
  // Keeps service probe results for `window`, for service_error_percent().
  void keep_answers(Nanos window);
  // Percentage of bad answers in the last `window`; nullopt: no answers, or the run's first answer
  // is less than `window` old.
  std::optional<double> service_error_percent(TimeNs now, Nanos window) const;

 private:
  HistoryWriter& inner_;
  mutable Mutex mutex_;
  std::map<SourceId, SourceView> views_;
  struct Answer {
    TimeNs ended;
    bool good;
  };
  void keep_answer(const SourceView& view, Answer answer);
  void take_upload_trial(const Sample& sample);
  bool lacks_upload_trial() const;
  // The latest `moment` across service sources; nullopt: one of them has none, other than
  // the login provider.
  std::optional<TimeNs> all_since(std::optional<TimeNs> SourceView::*moment) const;
  // The earliest `moment` across service sources, of those later than `after`.
  std::optional<TimeNs> earliest(std::optional<TimeNs> SourceView::*moment,
                                 std::optional<TimeNs> after) const;
  static constexpr std::size_t kMaxAnswers = 1'000'000;
  Nanos keep_{};
  std::deque<Answer> answers_;
  std::optional<TimeNs> first_answer_;
  std::optional<TimeNs> upload_trial_began_;  // the latest that has ended; none: there is no watch
  std::string unreadable_uploads_;            // what the trial said of them
  Tally tally_;
  Condition acknowledgement_;
  std::map<std::string, TimeNs> promoted_at_;  // by node
  std::optional<SourceId> kubernetes_nodes_;
  PodStates pods_;
};

}  // namespace ernstfall
