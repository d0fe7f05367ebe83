// unreadable_uploads: a stretch lasts from an upload that never became readable to the next that did.
#include "harness/analysis/verdict/unreadable_uploads.h"

#include <map>

#include "harness/analysis/verdict/probe_outages.h"
#include "harness/foundation/history/kinds.h"
#include "probes/between_slots.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace unreadable_uploads {
namespace {

constexpr std::string_view kDetail = "acknowledged, but uploads of that time could not be read";
// Fewer may be the victims of one moment.
constexpr std::size_t kFewestStuckWrites = 3;

// Uploads from `began` on were readable, or were not until `ended`.
struct Finding {
  TimeNs began = 0;
  TimeNs ended = 0;
  bool is_readable = false;
};

std::vector<Finding> of_trials(const History& history) {
  std::vector<Finding> found;
  const Source* const trials = history.find_source(kUploadTrials);
  for (const Sample& sample : history.samples)
    if (trials != nullptr && sample.source == trials->id && was_asked(sample.outcome))
      found.push_back({sample.started, sample.ended, is_available(sample.outcome)});
  return found;
}

// A crash leaves files stuck that were readable before it, which is a loss and no outage.
TimeNs last_failure_before(const History& history, TimeNs until) {
  TimeNs last = 0;
  for (const Sample& sample : history.samples)
    if (sample.source < history.sources.size() && was_asked(sample.outcome) &&
        !is_available(sample.outcome) && sample.started < until &&
        service_rank(history.sources[sample.source]) > 0)
      last = std::max(last, sample.started);
  return last;
}

// Adds the ledger's last writes, if the read-back found all of them stuck and no trial knows better.
void add_end_of_ledger(const History& history, std::vector<Finding>& found) {
  std::map<std::pair<SourceId, std::uint64_t>, TimeNs> acknowledged_at;
  std::map<TimeNs, TimeNs> stuck_until;  // by the time of acknowledgement
  TimeNs last_readable = 0;
  for (const LedgerRecord& record : history.ledger) {
    if (!kinds::counts_as_writes(history.sources.at(record.source).kind)) continue;
    const std::pair key(record.source, record.seq);
    if (record.step == LedgerStep::acknowledged) acknowledged_at[key] = record.at;
    const auto write = acknowledged_at.find(key);
    if (write == acknowledged_at.end()) continue;
    if (record.step == LedgerStep::found) last_readable = std::max(last_readable, write->second);
    if (record.step == LedgerStep::stuck && record.at - write->second >= kProcessingMaxNs)
      stuck_until[write->second] = record.at;
  }
  if (stuck_until.empty()) return;
  const TimeNs known_until = std::max({last_readable, found.empty() ? 0 : found.back().began,
                                       last_failure_before(history, stuck_until.rbegin()->first)});
  stuck_until.erase(stuck_until.begin(), stuck_until.upper_bound(known_until));
  if (stuck_until.size() < kFewestStuckWrites) return;
  if (last_readable > (found.empty() ? 0 : found.back().began))
    found.push_back({last_readable, last_readable, true});
  found.push_back({stuck_until.begin()->first, stuck_until.begin()->second, false});
}

std::vector<bool> sources_that_upload(const History& history) {
  std::vector<bool> uploads(history.sources.size());
  for (const Source& source : history.sources) {
    if (!stores_files(source)) continue;
    uploads[source.id] = true;
    if (const Source* const between = find_between_slots(history, source))
      uploads[between->id] = true;
  }
  return uploads;
}

}  // namespace
}  // namespace unreadable_uploads

std::vector<UnreadableStretch> unreadable_stretches(const History& history) {
  using namespace unreadable_uploads;
  std::vector<Finding> findings = of_trials(history);
  add_end_of_ledger(history, findings);
  std::vector<UnreadableStretch> stretches;
  TimeNs last_readable = 0;
  for (const Finding& finding : findings) {
    const bool is_open = !stretches.empty() && stretches.back().by == kForever;
    if (finding.is_readable) {
      last_readable = finding.began;
      if (is_open) stretches.back().by = finding.ended;
    } else if (is_open) {
      stretches.back().until = finding.ended;
    } else {
      stretches.push_back({last_readable, finding.began, finding.ended, kForever});
    }
  }
  return stretches;
}

void discount_unreadable_uploads(History& history) {
  using namespace unreadable_uploads;
  const std::vector<bool> uploads = sources_that_upload(history);
  for (const UnreadableStretch& stretch : unreadable_stretches(history))
    for (Sample& sample : history.samples) {
      if (sample.source >= uploads.size() || !uploads[sample.source] ||
          !is_available(sample.outcome) || sample.started <= stretch.after ||
          sample.started >= stretch.by)
        continue;
      const bool is_certain = sample.started >= stretch.from && sample.ended <= stretch.until;
      sample.outcome = is_certain ? Outcome::failed : Outcome::held_back;
      if (is_certain) sample.detail = kDetail;
    }
}

bool is_unreadable_upload(const Sample& sample) {
  return sample.detail == unreadable_uploads::kDetail;
}

}  // namespace ernstfall
