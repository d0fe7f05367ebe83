// owed_files: files are known by their content alone, wherever the service keeps them.
#include "harness/execution/rehearsal/owed_files.h"

#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

// A source's name begins with that of its load; the longest match is the right one.
std::uint64_t file_bytes_of(const Source& source, const Scenario& scenario) {
  std::uint64_t bytes = LoadSpec().size_bytes;
  for (std::size_t i = 0; i < scenario.loads.size(); ++i)
    if (source.name.starts_with(writer_name(scenario.loads[i], i)))
      bytes = scenario.loads[i].size_bytes;
  return bytes;
}

}  // namespace

OwedFiles::OwedFiles(const History& history, const Scenario& scenario, TimeNs until) {
  for (const LedgerRecord& record : history.ledger) {
    const Source& source = history.sources.at(record.source);
    const bool owed = record.step == LedgerStep::acknowledged && record.at <= until;
    const bool versioned = source.kind == kinds::kVersionsSource;
    if (!versioned && !(owed && source.kind == kLedgerWebdav.name)) continue;
    const std::string body = ledger_body(history.header.run_id, source.name, record.seq,
                                         file_bytes_of(source, scenario));
    sizes_bytes_.insert(body.size());
    if (!versioned) {
      files_.push_back({fmt::format("{}-{}", source.name, record.seq), sha256_hex(body), record.at,
                        record.source, record.seq});
      continue;
    }
    Overwritten& file = overwritten_[source.id];
    file.sha256[record.seq] = sha256_hex(body);
    if (owed) file.acknowledged.insert(record.seq);
  }
}

std::vector<OwedFiles::File> OwedFiles::missing() const {
  std::vector<File> missing = files_;
  std::erase_if(missing, [this](const File& file) { return found_.contains(file.sha256); });
  return missing;
}

// No version at all proves nothing: the file may have been half overwritten at that moment.
Text OwedFiles::old_version() const {
  for (const auto& [source, file] : overwritten_) {
    std::optional<std::uint64_t> newest;
    for (const auto& [version, sha256] : file.sha256)
      if (found_.contains(sha256)) newest = version;
    if (newest && file.acknowledged.contains(*newest) && *newest < *file.acknowledged.rbegin())
      return {Msg::reh_old_version, {CountValue{*newest}, CountValue{*file.acknowledged.rbegin()}}};
  }
  return {};
}

Result<Text> OwedFiles::judge(TimeNs copied_at) const {
  if (files_.empty()) return fail_with(Errc::unsupported, Msg::reh_no_files);
  const auto age = [copied_at](const File& file) {
    return DurationValue{to_ms(copied_at - file.acknowledged_at)};
  };
  Text wrong = old_version();
  if (const std::vector<File> gone = missing(); !gone.empty())
    wrong = clauses({Msg::reh_files_missing,
                     {CountValue{gone.size()}, CountValue{files_.size()}, gone.front().name,
                      age(gone.front())}},
                    wrong);
  if (!wrong.empty()) return fail_with(Errc::corrupt, wrong);
  return Text(Msg::reh_files_there, {CountValue{files_.size()}, age(files_.back())});
}

bool OwedFiles::can_be_found(const ServiceConfig& service) const {
  return !service.has_client() ||
         std::filesystem::path(service.client.front()).filename() == "folder" ||
         missing().size() < files_.size();
}

}  // namespace ernstfall
