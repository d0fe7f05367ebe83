// past_threshold: reads threshold.json.
#include "harness/analysis/table/past_threshold.h"

namespace ernstfall {

void json_fields(JsonFields& fields, PastThreshold& search) {
  fields("scenario", search.scenario);
  fields("suite", search.suite_id);
  fields("started", search.started_utc);
  fields("vary", search.vary);
  fields("end", search.end);
  fields("held", search.held);
  fields("failed", search.failed);
}

Result<PastThreshold> read_past_threshold(const std::filesystem::path& suite_folder) {
  ERNSTFALL_TRY(const Json json, read_json(suite_folder / "threshold.json"));
  const Json& found = json_at(json, {"threshold"});
  PastThreshold past;
  past.suite_id = suite_folder.filename().string();
  past.folder = suite_folder.string();
  past.cluster = text_of(json, "cluster");
  past.scenario = text_of(json, "scenario");
  past.started_utc = text_of(json, "started");
  past.vary = text_of(found, "fault") + ": " + text_of(found, "vary");
  past.end = text_of(found, "end");
  past.held = text_of(json_at(found, {"last_held"}), "level");
  past.failed = text_of(json_at(found, {"first_failed"}), "level");
  if (past.scenario.empty() || past.end.empty())
    return fail_at(Errc::corrupt, (suite_folder / "threshold.json").string(),
                   "not the result of a search for a threshold");
  return past;
}

}  // namespace ernstfall
