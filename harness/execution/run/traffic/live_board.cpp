// live_board: folds samples into streaks.
#include "harness/execution/run/traffic/live_board.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "probes/client_engine.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace {

std::string failure_in_words(const Sample& sample) {
  constexpr int kFirstHttpStatus = 100;
  const std::string how = sample.code >= kFirstHttpStatus ? fmt::format("HTTP {}", sample.code)
                                                          : std::string(name_of(sample.outcome));
  return sample.detail.empty() ? how : how + ": " + sample.detail;
}

}  // namespace

Result<SourceId> LiveBoard::define_source(Source source) {
  ERNSTFALL_TRY(const SourceId id, inner_.define_source(source));
  source.id = id;
  const std::lock_guard lock(mutex_);
  if (source.kind == kUploadTrials) upload_trial_began_ = -1;
  views_[id].source = std::move(source);
  return id;
}

Status LiveBoard::append(const Sample& sample) {
  {
    const std::lock_guard lock(mutex_);
    SourceView& view = views_[sample.source];
    if (view.source.kind == kUploadTrials) take_upload_trial(sample);
    if (sample.outcome == Outcome::missed) ++view.missed;
    if (sample.outcome == Outcome::missed && sample.code > 0) view.was_turned_away = true;
    if (sample.outcome != Outcome::held_back)
      view.client_defect = sample.code == -kClientBroke ? sample.detail : "";
    // Like the previous request.
    if (sample.outcome == Outcome::held_back && view.is_service())
      keep_answer(view, {sample.ended, !view.bad_since});
    if (was_asked(sample.outcome) ||
        (view.source.kind == kNodeReach.name && could_not_be_sent(sample))) {
      const bool good = is_available(sample.outcome);
      if (view.is_service()) keep_answer(view, {sample.ended, good});
      ++(good ? view.good : view.bad);
      view.last_ended = std::max(view.last_ended, sample.ended);
      view.last_latency_ns = sample.ended - sample.scheduled;
      view.last_code = sample.code;
      view.last_detail = sample.detail;
      if (!good) view.last_failure = failure_in_words(sample);
      // Answers may come out of order: a late timeout of an old slot does not end a newer good
      // streak.
      auto& mine = good ? view.good_since : view.bad_since;
      auto& other = good ? view.bad_since : view.good_since;
      if (!other || sample.scheduled >= *other) {
        other.reset();
        view.good_in_a_row = good ? view.good_in_a_row + 1 : 0;
        if (!good && !mine) view.failing_since = sample.ended;
        if (good && (!mine || sample.scheduled < *mine)) view.good_from = sample.ended;
        if (good) view.good_until = sample.ended;
        mine = std::min(mine.value_or(sample.scheduled), sample.scheduled);
      }
    }
  }
  return inner_.append(sample);
}

// Under the lock.
void LiveBoard::take_upload_trial(const Sample& sample) {
  upload_trial_began_ = sample.started;
  if (sample.outcome == Outcome::failed) unreadable_uploads_ = sample.detail;
  if (sample.outcome != Outcome::ok || std::exchange(unreadable_uploads_, {}).empty()) return;
  // The report counts the recovery from here, so the run has to as well.
  for (auto& [id, view] : views_) {
    if (!stores_files(view.source)) continue;
    view.good_since.reset();
    view.good_in_a_row = 0;
  }
}

// Under the lock.
bool LiveBoard::lacks_upload_trial() const {
  return upload_trial_began_ && std::ranges::any_of(views_, [this](const auto& one) {
           return one.second.is_service() && one.second.good_since > upload_trial_began_;
         });
}

bool LiveBoard::awaits_upload_trial() const {
  const std::lock_guard lock(mutex_);
  return lacks_upload_trial();
}

bool LiveBoard::uploads_are_unreadable() const {
  const std::lock_guard lock(mutex_);
  return !unreadable_uploads_.empty();
}

void LiveBoard::keep_answers(Nanos window) {
  const std::lock_guard lock(mutex_);
  keep_ = window;
}

// Under the lock. Answers may come a little out of order: what stays too long is not counted.
void LiveBoard::keep_answer(const SourceView& view, Answer answer) {
  if (keep_.count() == 0 || view.is_login_provider()) return;
  if (stores_files(view.source) && !unreadable_uploads_.empty()) answer.good = false;
  first_answer_ = std::min(first_answer_.value_or(answer.ended), answer.ended);
  answers_.push_back(answer);
  while (!answers_.empty() &&
         (answers_.front().ended < answer.ended - keep_.count() || answers_.size() > kMaxAnswers))
    answers_.pop_front();
}

std::optional<double> LiveBoard::service_error_percent(TimeNs now, Nanos window) const {
  const std::lock_guard lock(mutex_);
  if (!first_answer_ || now - *first_answer_ < window.count()) return std::nullopt;
  std::size_t all = 0;
  std::size_t bad = 0;
  for (const Answer& answer : answers_) {
    if (answer.ended < now - window.count()) continue;
    ++all;
    if (!answer.good) ++bad;
  }
  if (all == 0) return std::nullopt;
  return 100.0 * static_cast<double>(bad) / static_cast<double>(all);
}

Status LiveBoard::append(const LedgerRecord& record) {
  // Recorded first: whoever waits for an acknowledgement cuts the power next.
  Status appended = inner_.append(record);
  const std::lock_guard lock(mutex_);
  if (!kinds::counts_as_writes(views_[record.source].source.kind)) return appended;
  if (is_broken_file(record.step)) ++tally_.broken_files;
  if (record.step != LedgerStep::acknowledged) return appended;
  ++tally_.acknowledged_writes;
  tally_.first_acknowledged_at = tally_.first_acknowledged_at.value_or(record.at);
  acknowledgement_.notify_all();
  return appended;
}

void LiveBoard::wait_for_acknowledgement(Deadline deadline, const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  acknowledgement_.wait_until(
      lock, stop, deadline.time(),
      [this, before = tally_.acknowledged_writes] { return tally_.acknowledged_writes > before; });
}

bool LiveBoard::sees_no_node() const {
  const std::lock_guard lock(mutex_);
  bool any = false;
  for (const auto& [id, view] : views_) {
    if (view.source.kind != kNodeReach.name || view.good == 0) continue;
    if (!view.bad_since) return false;
    any = true;
  }
  return any;
}

bool LiveBoard::promoted_since(TimeNs moment, const std::vector<std::string>& except) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(promoted_at_, [&](const auto& one) {
    return one.second > moment && !contains(except, one.first);
  });
}

std::vector<SourceView> LiveBoard::views() const {
  const std::lock_guard lock(mutex_);
  std::vector<SourceView> views;
  for (const auto& [id, view] : views_) views.push_back(view);
  return views;
}

Text LiveBoard::service_trouble(TimeNs now, TimeNs stable_ns) const {
  const std::lock_guard lock(mutex_);
  if (!unreadable_uploads_.empty()) return {Msg::end_uploads_fail, {unreadable_uploads_}};
  bool any = false;
  for (const auto& [id, view] : views_) {
    if (!view.is_service()) continue;
    any = true;
    const bool is_recent =
        now - view.last_ended <= 5 * view.source.period_ns + view.source.timeout_ns;
    if (!view.client_defect.empty()) return {Msg::end_client_broke, {view.client_defect}};
    if (view.was_turned_away && !is_recent) return {Msg::end_turned_away, {view.source.name}};
    if (!view.good_since)
      return Text(Msg::rec_failing,
                  {view.source.name,
                   inner(view.last_detail.empty() ? "no answer yet" : Text(view.last_detail))});
    if (const TimeNs good_for = view.good_until - view.good_from; good_for < stable_ns)
      return with_note({Msg::rec_good_for, {view.source.name, duration_value(Nanos(good_for))}},
                       view.last_failure);
    // A probe that went silent proves nothing about now.
    if (!is_recent)
      return Text(Msg::rec_not_asked_for,
                  {view.source.name, duration_value(Nanos(now - view.last_ended))});
  }
  if (lacks_upload_trial()) return Msg::rec_no_upload_read;
  return any ? Text() : Text(Msg::rec_nobody_watches);
}

bool LiveBoard::service_stable(TimeNs now, TimeNs stable_ns) const {
  return service_trouble(now, stable_ns).empty();
}

bool LiveBoard::service_recovered(TimeNs moment, TimeNs now, TimeNs stable_ns) const {
  const std::optional<TimeNs> since = service_good_since();
  return since && *since > moment && service_stable(now, stable_ns);
}

Tally LiveBoard::tally() const {
  const std::lock_guard lock(mutex_);
  return tally_;
}

Status LiveBoard::append(const Event& event) {
  if (event.kind == kinds::kDrbdLine) {
    const std::lock_guard lock(mutex_);
    tally_.drbd_changes = tally_.drbd_changes.value_or(0);
    // Initial state is listed as "exists"; everything else is a change.
    if (event.text.find(" exists ") == std::string::npos) ++*tally_.drbd_changes;
    if (const auto line = parse_events2_line(event.text); line && line->action == "change" &&
                                                          line->object == "resource" &&
                                                          line->field("role") == "Primary")
      promoted_at_[views_[event.source].source.node] = event.at;
    if (matches_glob("*call helper*split-brain*", event.text)) tally_.split_brain = event.text;
  }
  if (event.kind == kinds::kKubernetesNode || event.kind == kinds::kKubernetesClosed) {
    const std::lock_guard lock(mutex_);
    if (event.kind == kinds::kKubernetesNode) kubernetes_nodes_ = event.source;
    if (kubernetes_nodes_ == event.source)
      tally_.misses_kubernetes = event.kind == kinds::kKubernetesClosed;
  }
  if (event.kind == kinds::kKubernetesPod || event.kind == kinds::kKubernetesWarning) {
    const std::lock_guard lock(mutex_);
    pods_.take(event);
  }
  return inner_.append(event);
}

std::vector<PodState> LiveBoard::pods() const {
  const std::lock_guard lock(mutex_);
  return pluck(pods_.by_uid(), [](const auto& one) { return one.second; });
}

std::optional<TimeNs> LiveBoard::all_since(std::optional<TimeNs> SourceView::*moment) const {
  const std::lock_guard lock(mutex_);
  std::optional<TimeNs> since;
  for (const auto& [id, view] : views_) {
    if (!view.is_service() || (view.is_login_provider() && !(view.*moment))) continue;
    if (!(view.*moment)) return std::nullopt;
    since = std::max(since.value_or(*(view.*moment)), *(view.*moment));
  }
  return since;
}

std::optional<TimeNs> LiveBoard::earliest(std::optional<TimeNs> SourceView::*moment,
                                          std::optional<TimeNs> after) const {
  const std::lock_guard lock(mutex_);
  std::optional<TimeNs> first;
  for (const auto& [id, view] : views_)
    if (view.is_service() && view.*moment > after && (!first || view.*moment < first))
      first = view.*moment;
  return first;
}

std::optional<TimeNs> LiveBoard::service_down_since() const {
  return all_since(&SourceView::bad_since);
}

std::optional<TimeNs> LiveBoard::service_troubled_since() const {
  return earliest(&SourceView::bad_since, std::nullopt);
}

std::optional<TimeNs> LiveBoard::service_good_since() const {
  return all_since(&SourceView::good_since);
}

std::optional<TimeNs> LiveBoard::service_failing_since(TimeNs moment) const {
  return earliest(&SourceView::failing_since, moment);
}

}  // namespace ernstfall
