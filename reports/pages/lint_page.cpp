// lint_page: docs/reference/check.md, from the rules themselves.
#include "harness/lint/lint.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

constexpr const char* kLintIntroduction = R"(# Rules of `check`

Made by `ernstfall list lint --markdown`. How to use it: [your own cluster](../how-to/own-cluster.md).

An **error** endangers data or the service now; a **warning** makes the next fault worse than it need be; a **notice** is good to know and never changes the exit code. Rules with a ● also belong to `--for upgrade`: until they hold, nobody should touch the cluster.

Exit codes: 0 nothing but notices, 1 an error or a warning, 2 neither, but something is not known. What you `ignore` in the [cluster file](cluster-file.md#ignore) does not count.

`--json`: `cluster`, `for_upgrade`, `verdict` (`found`, `unknown`, `passed`), `took_ms`, `nodes` and `rules`; of each `rule`, `severity`, `state` (`found`, `unknown`, `ignored`, `passed`, `skipped`: there is nothing here that it is about), `title`, `why`, `source`, and where there are any `found` (`node`, `what`, `command`), `measured` (`what`, `scenario`, `started`, `run`: what a run of this cluster has shown of it), `unknown` (`node`, `why`) and `ignored` (`node`, `what`, `until`, `reason`). `node` is `null` for the whole cluster.
)";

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
    page +=
        fmt::format("| `{}`{} | {} | {} | {} | {} |\n", rule->id, rule->blocks_upgrade ? " ●" : "",
                    lint_severity_name(rule->severity), say(Language::english, rule->title),
                    say(Language::english, rule->why), source);
  }
  return page;
}

}  // namespace ernstfall
