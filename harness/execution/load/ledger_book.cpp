// ledger_book: appends each step to the history before it changes the entry in memory.
#include "harness/execution/load/ledger_book.h"

namespace ernstfall {

LedgerStep step_of_answer(const HttpResponse& response) {
  // An answer that broke off is none, whatever its first line said: users see an error.
  if (!response.completed())
    return response.maybe_sent ? LedgerStep::indeterminate : LedgerStep::refused;
  if (response.status == 201 || response.status == 204) return LedgerStep::acknowledged;
  // 507 is a refusal by name. 408 comes from an ingress that has passed on a part of the request.
  if (response.status == 507) return LedgerStep::refused;
  if (response.status >= 400 && response.status < 500 && response.status != 408)
    return LedgerStep::refused;
  return LedgerStep::indeterminate;
}

Status LedgerBook::append(const LedgerRecord& record) {
  auto appended = history_.append(record);
  const std::lock_guard lock(mutex_);
  if (recorded_) recorded_ = appended;
  return appended;
}

Result<std::uint64_t> LedgerBook::begin() {
  if (!open_.begin()) return fail(Errc::refused, "too many writes of this ledger are in flight");
  std::uint64_t seq = 0;
  {
    const std::lock_guard lock(mutex_);
    seq = steps_.size();
    steps_.push_back(LedgerStep::invoked);
    answered_at_.push_back(0);
  }
  const auto appended =
      append({source_, seq, LedgerStep::invoked, history_.clock().now(), 0, std::string()});
  if (appended) return seq;
  const std::lock_guard lock(mutex_);
  steps_[seq] = LedgerStep::refused;
  open_.end();
  return tl::unexpected(appended.error());
}

void LedgerBook::end(std::uint64_t seq, LedgerStep step, TimeNs at, std::int32_t code,
                     std::string detail) {
  // An acknowledgement that cannot be recorded is worth no more than none.
  const bool known = append({source_, seq, step, at, code, std::move(detail)}).has_value();
  if (known && step == LedgerStep::acknowledged) sync_.request();
  const std::lock_guard lock(mutex_);
  if (known) steps_[seq] = step;
  answered_at_[seq] = at;
  open_.end();
}

Status LedgerBook::close() {
  ERNSTFALL_CHECK(sync_.stop());
  const std::lock_guard lock(mutex_);
  return recorded_;
}

std::vector<LedgerBook::Entry> LedgerBook::entries_to_audit() const {
  const std::lock_guard lock(mutex_);
  std::vector<Entry> entries;
  for (const bool acknowledged : {true, false})
    for (std::uint64_t seq = 0; seq < steps_.size(); ++seq)
      if (steps_[seq] != LedgerStep::refused &&
          (steps_[seq] == LedgerStep::acknowledged) == acknowledged)
        entries.push_back({seq, acknowledged, answered_at_[seq]});
  return entries;
}

}  // namespace ernstfall
