// validate_command: `ernstfall validate FILE...` says what is wrong in cluster, scenario, topology
// and remedy files, and `ernstfall schema KIND` prints which keys they have. Neither reaches or
// changes anything.

#include "harness/analysis/remedy/remedy.h"
#include "harness/commands/cli/options.h"
#include "harness/commands/setup/validate_files.h"
#include "lab/topology.h"

namespace ernstfall::cli {

namespace {

struct SchemaOptions {
  std::string kind;
  bool markdown = false;
};

std::string schema_text(const SchemaOptions& options) {
  const FileFormat format = options.kind == "scenario"  ? scenario_format(catalogue())
                            : options.kind == "cluster" ? cluster_format()
                            : options.kind == "remedy"  ? remedy_format()
                                                        : topology_format();
  return options.markdown ? format.key_tables : format.json_schema;
}

}  // namespace

void add_validate(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<ValidateRequest>(app, context, "validate", validate_files,
                                   "check cluster, scenario, topology and remedy files (offline)");
  command->add_option("files", options->files, "files")->required();
  auto* cluster = command->add_option("--cluster", options->cluster.file,
                                      "cluster file that the scenarios must fit");
  command->add_option("--lab", options->cluster.lab, "or a lab, by name")->excludes(cluster);
  command->add_option("--as", options->as, "kind of file (default: detected from its keys)")
      ->check(CLI::IsMember({"cluster", "scenario", "topology", "remedy"}));
  add_json_option(*command, options->json);

  auto schema = std::make_shared<SchemaOptions>();
  CLI::App* print = app.add_subcommand("schema", "print the keys of a file format");
  print->add_option("kind", schema->kind, "scenario, cluster, topology or remedy")
      ->required()
      ->check(CLI::IsMember({"scenario", "cluster", "topology", "remedy"}));
  print->add_flag("--markdown", schema->markdown,
                  "print Markdown tables (default: JSON Schema, draft 2020-12)");
  print->callback([schema] { fmt::print("{}", schema_text(*schema)); });
}

}  // namespace ernstfall::cli
