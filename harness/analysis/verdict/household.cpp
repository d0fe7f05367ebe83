// household: each kind is judged by its worst upload.
#include "harness/analysis/verdict/household.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

void take_upload(KindResult& result, const nlohmann::json& upload, Nanos second_copy_max) {
  const auto slowest = [&upload](std::optional<double>& ms, const char* key) {
    if (const auto ns = json_integer_at(upload, {key})) ms = std::max(ms.value_or(0), to_ms(*ns));
  };
  slowest(result.stored_ms, "stored_ns");
  slowest(result.second_copy_ms, "copied_ns");
  const std::string end = json_text_at(upload, {"end"});
  Verdict verdict = end == kinds::kUploadCopied ? Verdict::pass : Verdict::unknown;
  if (end == kinds::kUploadLate || end == kinds::kUploadFailed) verdict = Verdict::fail;
  if (verdict == Verdict::pass) ++result.copied;
  if (++result.uploads > 1 && verdict <= result.verdict) return;
  result.verdict = verdict;
  result.problem = end == kinds::kUploadLate ? Text(Msg::hh_late, {duration_value(second_copy_max)})
                                             : Text(json_text_at(upload, {"why"}));
}

CheckResult judge_all_kinds(const CheckContext& context) {
  const std::vector<KindResult> all = judge_household(context.history, context.scenario);
  if (all.empty()) return unknown_because(Msg::hh_not_tried);
  CheckResult result{.verdict = std::ranges::max(all, {}, &KindResult::verdict).verdict};
  for (const KindResult& one : all)
    if (one.verdict == result.verdict) result.message = clauses(result.message, one.words());
  return result;
}

}  // namespace

Text files_text(FileKind kind, std::uint64_t bytes) {
  constexpr std::array kWords{Msg::hh_small, Msg::hh_photos, Msg::hh_videos};
  return {kWords.at(static_cast<std::size_t>(kind)),
          {FigureValue{fmt::format("{:.6g} MB", static_cast<double>(bytes) / 1e6)}}};
}

Text KindResult::words() const {
  return labelled(files_text(kind, bytes),
                  verdict == Verdict::pass && second_copy_ms
                      ? Text(Msg::hh_copied, {DurationValue{*second_copy_ms}})
                      : problem);
}

std::vector<KindResult> judge_household(const History& history, const Scenario& scenario) {
  std::vector<KindResult> all;
  if (!scenario.household) return all;
  const HouseholdLoad& load = *scenario.household;
  for (const FileKind kind : load.kinds())
    all.push_back({.kind = kind, .bytes = load.bytes_of(kind), .problem = Msg::hh_not_tried});
  for (const Event& event : history.events) {
    if (event.kind != kinds::kHouseholdUpload) continue;
    const Json upload = event.fields();
    for (KindResult& one : all)
      if (json_text_at(upload, {"kind"}) == name_of(one.kind))
        take_upload(one, upload, load.second_copy_max);
  }
  return all;
}

constinit const CheckType kHousehold{
    .name = "household",
    .summary =
        "every document, photo and video was stored, and on both disks within second_copy_max",
    .applies = [](const Cluster&,
                  const Scenario& scenario) { return scenario.household.has_value(); },
    .judge = judge_all_kinds,
};

}  // namespace ernstfall
