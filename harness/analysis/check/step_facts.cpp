// step_facts: a line that is not understood counts as unknown.
#include "harness/analysis/check/step_facts.h"

#include "harness/analysis/remedy/steps.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

bool is_current_part(const Remedies& shipped, const std::string& step, const std::string& script,
                     const std::string& version) {
  if (version.starts_with(kOwnVersion)) return true;
  const Remedy* remedy = find_by(shipped.all, &Remedy::name, step);
  if (remedy == nullptr) return false;
  const RemedyPart* part = find_by(remedy->parts, &RemedyPart::script, script);
  return part != nullptr && part->version() == version;
}

}  // namespace

Result<std::vector<StepFinding>> step_findings(const Answers& answers) {
  using Kind = StepFinding::Kind;
  ERNSTFALL_TRY(const std::vector<std::string> lines, answers.lines("steps"));
  std::vector<StepFinding> all;
  if (lines.empty()) return all;
  ERNSTFALL_TRY(const Remedies shipped, load_remedies());
  for (const std::string& line : lines) {
    const std::vector<std::string> words = words_of(line);
    if (words.size() < 4) {
      all.push_back({Kind::unknown, {}, line});
      continue;
    }
    const std::string detail = join(std::vector(words.begin() + 3, words.end()), " ");
    if (words[2] == "changed")
      all.push_back({Kind::changed, words[0], detail});
    else if (words[2] == "broken")
      all.push_back({Kind::broken, words[0], detail});
    else if (words[2] != "version")
      all.push_back({Kind::unknown, words[0], words[0] + ": " + detail});
    else if (!is_current_part(shipped, words[0], words[1], detail))
      all.push_back({Kind::outdated, words[0], {}});
  }
  return all;
}

}  // namespace ernstfall
