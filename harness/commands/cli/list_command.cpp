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
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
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

void param_fields(JsonFields& fields, const ParamSpec& spec) {
  fields("name", spec.name);
  fields("kind", param_kind_title(spec.kind));
  fields("required", spec.required);
  fields.only_if(!spec.required, "default", spec.default_text);
  fields("help", spec.help);
}

void entry_fields(JsonFields& fields, const CatalogueEntry& entry) {
  fields("name", entry.name);
  fields("summary", entry.summary);
  fields("params", entry.params, param_fields);
  if (const FaultType* fault = find_fault(entry.name)) {
    fields("precondition", fault->precondition);
    fields("confirmed_by", fault->confirmed_by);
    fields("undone_by", fault->undone_by);
    fields("needs_power_control", fault->needs_power_control);
    fields("needs_own_kernel", fault->needs_own_kernel);
  }
  if (const ProbeType* probe = find_probe(entry.name)) {
    fields("needs_node", probe->needs_node);
    fields("default_rate_hz", probe->default_rate_hz);
    fields("default_timeout", duration_literal(probe->default_timeout));
  }
}

void rule_fields(JsonFields& fields, const RuleEntry& rule) {
  fields("name", rule.id);
  fields("title", Text(rule.title));
  fields("how", Text(rule.how));
  fields("needed_for", rule.needed);
  fields("breaks", rule.breaks);
}

void check_rule_fields(JsonFields& fields, const LintRule& rule) {
  fields("name", rule.id);
  fields("severity", lint_severity_name(rule.severity));
  fields("blocks_upgrade", rule.concerns_upgrades());
  fields("title", Text(rule.title));
  fields("why", Text(rule.explanation()));
  fields("source", rule.source);
}

void topology_fields(JsonFields& fields, const ShippedTopology& topology) {
  fields("name", topology.name);
  fields("summary", topology.summary);
}

const std::vector<CatalogueEntry>& entries_of(const std::string& what) {
  return what == "faults"   ? catalogue().faults
         : what == "probes" ? catalogue().probes
         : what == "checks" ? catalogue().checks
                            : catalogue().loads;
}

OrderedJson list_as_json(const std::string& what) {
  if (what == "lint") return json_of(lint_rules(), check_rule_fields);
  if (what == "rules") return json_of(assessment_rules(), rule_fields);
  if (what == "topologies") return json_of(list_shipped_topologies(), topology_fields);
  return json_of(entries_of(what), entry_fields);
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

void print_list(const std::string& what) {
  if (what == "lint")
    for (const LintRule* rule : lint_rules())
      fmt::print("{:<24} {:<8} {}\n", rule->id, lint_severity_name(rule->severity),
                 say(Language::english, rule->title));
  else if (what == "rules")
    for (const RuleEntry& rule : assessment_rules())
      fmt::print("{:<15} {} ({})\n{:<15}   {}\n", rule.id, say(Language::english, rule.title),
                 name_of(rule.needed), "", say(Language::english, rule.how));
  else if (what == "topologies")
    for (const ShippedTopology& one : list_shipped_topologies())
      fmt::print("{:<16} {}\n", one.name, one.summary);
  else
    print_entries(entries_of(what));
}

void list(ListOptions options, Context& context) {
  if (options.markdown) {
    if (options.what == "faults") return fmt::print("{}", render_faults_page());
    if (options.what == "rules") return fmt::print("{}", render_rubric_page());
    if (options.what == "lint") return fmt::print("{}", render_lint_page());
    return report_error(
        context, Error{Errc::usage, "--markdown: only faults, rules and lint have a page", {}});
  }
  if (options.what == "scenarios") {
    default_to_environment(options.cluster);
    const bool for_one = !options.cluster.file.empty() || !options.cluster.lab.empty();
    const Status listed = for_one ? list_scenarios_for(options.cluster, options.runs, options.json)
                                  : list_scenarios(options.json, context);
    if (!listed) report_error(context, listed.error());
    return;
  }
  if (!options.json) return print_list(options.what);
  const OrderedJson document{{"schema_version", 1}, {options.what, list_as_json(options.what)}};
  fmt::print("{}\n", dump_json(document, 2));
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
