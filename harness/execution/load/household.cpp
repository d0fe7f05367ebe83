// household: one file at a time, deleted again, so that a search never measures its own load.
#include "harness/execution/load/household.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

Status upload_and_time(UserFiles& files, const HouseholdLoad& load, FileKind kind,
                       nlohmann::json& fields) {
  ERNSTFALL_CHECK(files.make_folder(Deadline::after(load.second_copy_max)));
  const RunClock clock;
  const Deadline deadline = Deadline::after(load.second_copy_max);
  const std::string name(name_of(kind));
  ERNSTFALL_CHECK(files.upload(name, load.bytes_of(kind), HttpConnection::fresh, deadline));
  fields["stored_ns"] = clock.now();
  ERNSTFALL_CHECK(files.check_size(name, load.bytes_of(kind), deadline));
  ERNSTFALL_CHECK(files.flush(Copies::two, deadline));
  fields["copied_ns"] = clock.now();
  return {};
}

std::string_view upload_end(const Status& sent) {
  if (sent) return kinds::kUploadCopied;
  if (sent.error().code == Errc::timeout) return kinds::kUploadLate;
  return sent.error().code == Errc::protocol ? kinds::kUploadFailed : kinds::kUploadUnknown;
}

}  // namespace

void upload_like_household(UserFiles& files, const HouseholdLoad& load, std::uint64_t free_bytes,
                           Deadline until, const RecordFields& record,
                           const std::stop_token& stop) {
  int rounds_due = load.up_to == FileKind::video ? load.videos : 1;
  for (int round = 0; round < rounds_due || !until.expired(); ++round) {
    for (const FileKind kind : load.kinds()) {
      if (kind == FileKind::video && round >= rounds_due) continue;
      nlohmann::json fields{{"kind", name_of(kind)}};
      Status sent = load.bytes_of(kind) <= free_bytes / 2
                        ? upload_and_time(files, load, kind, fields)
                        : fail(Errc::refused, "it needs more than half of the free {}",
                               format_bytes(free_bytes));
      // What a late file still has on its way would count against the next one.
      const Status cleared = upload_end(sent) == kinds::kUploadLate
                                 ? sent
                                 : files.remove_folder(Deadline::after(load.second_copy_max));
      if (stop.stop_requested()) return;
      if (sent) sent = cleared;
      fields["end"] = upload_end(sent);
      if (!sent) fields["why"] = to_string(sent.error());
      record(fields);
      if (!cleared) return;
      // One failure settles the level, and more videos would only disturb users for longer.
      if (!sent) rounds_due = std::min(rounds_due, round + 1);
    }
    if (!sleep_until(until.at_most(kHouseholdPause), stop)) return;
  }
}

}  // namespace ernstfall
