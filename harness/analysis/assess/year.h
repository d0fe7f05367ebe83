// year: minutes a year in which users cannot download or upload: each measured outage, times how
// often its event happens. docs/explanation/rubric.md has the method.
#pragma once

#include <optional>
#include <vector>

#include "harness/analysis/table/row.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/year.h"

namespace ernstfall {

struct Assessment;
struct Cluster;

struct Frequency {
  enum class Source : std::uint8_t { assumed, stated, journal };
  double per_year = 0;
  Source source = Source::assumed;
  double journal_days = 0;
};
constexpr auto enum_names(Frequency::Source /*source*/) {
  return std::array{"assumed", "stated", "journal"};
}
// What the owner states wins over the journal, which counts only if it reaches back far enough.
Frequency frequency_of(YearEvent event, const std::string& node, const YearConfig& config,
                       const std::vector<JournalCount>& journals);

struct Downtime {
  double downloads_ms = 0;
  double uploads_ms = 0;
};
inline constexpr double kMsPerMinute = 60'000;

struct YearPart {
  enum class Needs : std::uint8_t { nobody, person, repair };
  std::string id;  // "reboots:prod"
  YearEvent event = YearEvent::reboots;
  Text title;
  Frequency frequency;
  std::optional<Downtime> each = {};  // with the assumed waits; none: not measured
  Needs needs = Needs::nobody;        // to end it
  std::uint64_t lost = 0;             // acknowledged uploads, in its runs
  Rows runs = {};

  Downtime a_year() const;
};
constexpr auto enum_names(YearPart::Needs /*needs*/) {
  return std::array{"nobody", "person", "repair"};
}

struct Year {
  YearConfig config;
  std::vector<YearPart> parts;  // the largest first, those that are not measured last

  Downtime sum() const;
  std::size_t unmeasured() const;
  std::size_t with_loss() const;  // parts
};

// `assessment` has its needs and everyday events.
Year year_of(const Assessment& assessment, const Cluster& cluster);

}  // namespace ernstfall
