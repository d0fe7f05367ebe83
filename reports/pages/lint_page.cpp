// lint_page: what `list lint --markdown` prints, from the rules themselves.
#include "harness/analysis/check/lint.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

constexpr const char* kLintIntroduction = R"(# Rules of `check`

An **error** endangers data or the service now. A **warning** makes the next fault worse. A **notice** or an ignored finding never changes the exit code. Rules marked ● also apply to `--for upgrade`: do not touch the cluster until they pass.
)";

std::string forbidden_faults() {
  constexpr std::array kFaults{"", "a restart of its node",
                               "a restart of its node without an operator, unless the cluster is "
                               "`disposable` or has `takeover_after`",
                               "a restart of its node while another fault holds a member of DRBD",
                               "a restart of any member of DRBD"};
  std::string text =
      "\n## Faults that a finding forbids\n\nA run refuses these, unless the finding is ignored. "
      "Where SBD or drbd-reactor may reset a node, a cut link or a hang counts as a restart. The "
      "other rules forbid nothing, but a run's own guards refuse an "
      "unhealthy cluster.\n\n| rule | forbids |\n|---|---|\n";
  for (const LintRule* rule : lint_rules())
    if (rule->forbids != Forbids::nothing)
      text += fmt::format("| `{}` | {} |\n", rule->id,
                          kFaults.at(static_cast<std::size_t>(rule->forbids)));
  return text;
}

}  // namespace

std::string render_lint_page() {
  std::string page = kLintIntroduction;
  std::string family;
  for (const LintRule* rule : lint_rules()) {
    const std::string of(rule->id.substr(0, rule->id.find('.')));
    if (of != family)
      page += "\n## " + of +
              "\n\n| rule | | what it finds | why it matters | source |\n|---|---|---|---|---|\n";
    family = of;
    std::string source(rule->source);
    if (source.starts_with("https://")) {
      const std::size_t end = source.find(": ", 8);
      source = end == std::string::npos ? "<" + source + ">"
                                        : "<" + source.substr(0, end) + ">" + source.substr(end);
    }
    page += fmt::format("| `{}`{} | {} | {} | {} | {} |\n", rule->id,
                        rule->concerns_upgrades() ? " ●" : "", lint_severity_name(rule->severity),
                        say(Language::english, rule->title),
                        say(Language::english, rule->explanation()), source);
  }
  return page + forbidden_faults();
}

}  // namespace ernstfall
