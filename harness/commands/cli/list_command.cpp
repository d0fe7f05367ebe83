// list_command: `ernstfall list KIND`: the scenarios, and the catalogues they draw on.
#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/check/lint.h"
#include "harness/commands/cli/faults_page.h"
#include "harness/commands/cli/list_scenarios.h"
#include "harness/commands/cli/options.h"
#include "harness/commands/launch/cluster_option.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"
#include "lab/topology_shipped.h"
#include "probes/probe.h"
#include "reports/render.h"

namespace ernstfall::cli {
namespace {

struct ListOptions {
  std::string what;
  ClusterOption cluster;  // the cluster that scenarios must fit
  std::string runs = "runs";
  bool json = false;
  bool markdown = false;  // the reference page of the faults, or of the rules
};

OrderedJson params_json(const CatalogueEntry& entry) {
  OrderedJson params = OrderedJson::array();
  for (const ParamSpec& spec : entry.params)
    params.push_back({{"name", spec.name},
                      {"kind", param_kind_title(spec.kind)},
                      {"required", spec.required},
                      {"default", spec.required ? OrderedJson() : OrderedJson(spec.default_text)},
                      {"help", spec.help}});
  return params;
}

OrderedJson entry_json(const CatalogueEntry& entry) {
  OrderedJson json{
      {"name", entry.name}, {"summary", entry.summary}, {"params", params_json(entry)}};
  if (const FaultType* fault = find_fault(entry.name)) {
    json["precondition"] = fault->precondition;
    json["confirmed_by"] = fault->confirmed_by;
    json["undone_by"] = fault->undone_by;
    json["needs_power_control"] = fault->needs_power_control;
    json["needs_own_kernel"] = fault->needs_own_kernel;
  }
  if (const ProbeType* probe = find_probe(entry.name)) {
    json["needs_node"] = probe->needs_node;
    json["default_rate_hz"] = probe->default_rate_hz;
    json["default_timeout"] = duration_literal(probe->default_timeout);
  }
  return json;
}

void print_entries(const std::vector<CatalogueEntry>& entries) {
  std::size_t width = 0;
  for (const CatalogueEntry& entry : entries) width = std::max(width, entry.name.size());
  for (const CatalogueEntry& entry : entries) {
    fmt::print("{:<{}}  {}\n", entry.name, width, entry.summary);
    if (const FaultType* fault = find_fault(entry.name)) {
      fmt::print("{:<{}}    needs      {}\n", "", width, fault->precondition);
      fmt::print("{:<{}}    confirmed  {}\n", "", width, fault->confirmed_by);
      fmt::print("{:<{}}    undone     {}\n", "", width, fault->undone_by);
    }
    for (const ParamSpec& spec : entry.params)
      fmt::print("{:<{}}    with {}: {} ({}, {})\n", "", width, spec.name, spec.help,
                 param_kind_title(spec.kind),
                 spec.required               ? "required"
                 : spec.default_text.empty() ? "optional"
                                             : fmt::format("default {}", spec.default_text));
  }
}

void list_rules(bool json) {
  OrderedJson all = OrderedJson::array();
  for (const RuleEntry& rule : assessment_rules()) {
    const std::string title = say(Language::english, rule.title);
    const std::string how = say(Language::english, rule.how);
    if (json)
      all.push_back({{"name", rule.id},
                     {"title", title},
                     {"how", how},
                     {"needed_for", cluster_class_name(rule.needed)},
                     {"breaks", rule.breaks}});
    else
      fmt::print("{:<15} {} ({})\n{:<15}   {}\n", rule.id, title, cluster_class_name(rule.needed),
                 "", how);
  }
  if (json) fmt::print("{}\n", OrderedJson{{"schema_version", 1}, {"rules", all}}.dump(2));
}

void list_lint(bool json) {
  OrderedJson all = OrderedJson::array();
  for (const LintRule* rule : lint_rules()) {
    const std::string title = say(Language::english, rule->title);
    const std::string why = say(Language::english, rule->explanation());
    if (json)
      all.push_back({{"name", rule->id},
                     {"severity", lint_severity_name(rule->severity)},
                     {"blocks_upgrade", rule->blocks_upgrade},
                     {"title", title},
                     {"why", why},
                     {"source", rule->source}});
    else
      fmt::print("{:<24} {:<8} {}\n", rule->id, lint_severity_name(rule->severity), title);
  }
  if (json) fmt::print("{}\n", OrderedJson{{"schema_version", 1}, {"lint", all}}.dump(2));
}

void list_topologies(bool json) {
  OrderedJson all = OrderedJson::array();
  for (const ShippedTopology& one : list_shipped_topologies()) {
    all.push_back({{"name", one.name}, {"summary", one.summary}});
    if (!json) fmt::print("{:<16} {}\n", one.name, one.summary);
  }
  if (json)
    fmt::print("{}\n", dump_json(OrderedJson{{"schema_version", 1}, {"topologies", all}}, 2));
}

void list(ListOptions options, Context& context) {
  if (options.markdown) {
    if (options.what == "faults") return fmt::print("{}", render_faults_page());
    if (options.what == "rules") return fmt::print("{}", render_rubric_page());
    if (options.what == "lint") return fmt::print("{}", render_lint_page());
    return report_error(
        context, Error{Errc::usage, "--markdown: only faults, rules and lint have a page", {}});
  }
  if (options.what == "lint") return list_lint(options.json);
  if (options.what == "rules") return list_rules(options.json);
  if (options.what == "topologies") return list_topologies(options.json);
  if (options.what == "scenarios") {
    default_to_environment(options.cluster);
    const bool for_one = !options.cluster.file.empty() || !options.cluster.lab.empty();
    const Status listed = for_one ? list_scenarios_for(options.cluster, options.runs, options.json)
                                  : list_scenarios(options.json, context);
    if (!listed) report_error(context, listed.error());
    return;
  }
  const auto& entries = options.what == "faults"   ? catalogue().faults
                        : options.what == "probes" ? catalogue().probes
                        : options.what == "checks" ? catalogue().checks
                                                   : catalogue().loads;
  if (!options.json) return print_entries(entries);
  OrderedJson all = OrderedJson::array();
  for (const CatalogueEntry& entry : entries) all.push_back(entry_json(entry));
  fmt::print("{}\n", OrderedJson{{"schema_version", 1}, {options.what, all}}.dump(2));
}

}  // namespace

void add_list(const Commands& commands) {
  auto options = std::make_shared<ListOptions>();
  CLI::App* command = commands.declare(
      {"list", "list scenarios, topologies, faults, probes, checks, loads or rules",
       "scenarios --cluster home.yaml", kDone});
  command
      ->add_option("what", options->what,
                   "checks judge one run, rules give a cluster its class in `assess`, and lint is "
                   "what `check` looks for")
      ->required()
      ->check(CLI::IsMember(
          {"scenarios", "topologies", "faults", "probes", "checks", "loads", "rules", "lint"}));
  add_cluster_options(*command, options->cluster);
  command->add_option("--runs", options->runs, "past runs, used to estimate each scenario's cost")
      ->capture_default_str();
  command->add_flag("--json", options->json, "print one JSON document");
  command->add_flag("--markdown", options->markdown,
                    "print the reference page for faults, rules or lint");
  command->callback([options, &context = commands.context] { list(*options, context); });
}

}  // namespace ernstfall::cli
