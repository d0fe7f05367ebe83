// setup_commands: the flags and help of the commands that describe a cluster and its files.
#include "harness/analysis/remedy/remedy.h"
#include "harness/commands/check/check_cluster.h"
#include "harness/commands/cli/options.h"
#include "harness/commands/night/test_notifiers.h"
#include "harness/commands/setup/init_cluster.h"
#include "harness/commands/setup/new_scenario.h"
#include "harness/commands/setup/validate_files.h"
#include "harness/foundation/core/units.h"
#include "lab/topology.h"

namespace ernstfall::cli {
namespace {

struct SchemaOptions {
  std::string kind;
  bool markdown = false;
};

Status print_schema(const SchemaOptions& options) {
  const FileFormat format = options.kind == "scenario"  ? scenario_format(catalogue())
                            : options.kind == "cluster" ? cluster_format()
                            : options.kind == "remedy"  ? remedy_format()
                                                        : topology_format();
  fmt::print("{}", options.markdown ? format.key_tables : format.json_schema);
  return {};
}

void add_init(const Commands& commands) {
  const auto [command, options] = commands.add<InitRequest>(
      init_cluster, {"init", "read the nodes, write a cluster file, and run `check`",
                     "atlas borg curie --output home.yaml", kFindings});
  command->add_option("nodes", options->nodes, "every node, as given to ssh: root@192.0.2.11");
  command->add_option("--output", options->output, "the new file")->capture_default_str();
  command->add_option("--name", options->choice.name, "cluster name (default: the file name)");
  command->add_option("--url", options->choice.url,
                      "service URL; the password is sent nowhere else (default: from the Ingress)");
  command
      ->add_option(
          "--resource", options->choice.resources,
          "a DRBD resource of the service; repeatable (default: followed from its pods or units)")
      ->allow_extra_args(false);
  command
      ->add_option("--client", options->client,
                   "for a service without WebDAV: 'postgresql host=HOST dbname=NAME', 'folder "
                   "/mnt/share' or './own-client'")
      ->excludes("--url");
  command->add_option("--ca", options->choice.ca_file, "its CA file (default: the system's)");
  command->add_option("--user", options->choice.user, "a service user reserved for test runs");
  command->add_option("--password-file", options->choice.password.name, "its password (mode 0600)");
  command->add_option("--power", options->power,
                      "command that switches power, called with a node name and on, off or status: "
                      "'./power' or 'ernstfall lab power --lab NAME'");
  command->add_option("--identity", options->identity, "private key (default: ssh's)");
  command->add_option("--known-hosts", options->known_hosts, "host key file (default: ssh's)");
  command
      ->add_option("--time-scale", options->choice.time_scale,
                   "for slow nodes: multiplies every deadline")
      ->check(CLI::Range(1.0, 1000.0));
  command->add_option("--k3d", options->k3d, "instead of nodes: the name of a k3d cluster")
      ->excludes("nodes", "--power", "--identity", "--known-hosts", "--resource");
  add_language_option(*command, options->language);
}

void add_check(const Commands& commands) {
  const auto [command, options] = commands.add<CheckRequest>(
      check_and_print,
      {"check", "find dangerous settings, and say what to do in an outage (read-only)",
       "--cluster home.yaml", kFindings});
  add_cluster_options(*command, options->cluster);
  command
      ->add_option("--for", options->purpose,
                   "upgrade: only check whether it is safe to upgrade now")
      ->check(CLI::IsMember({"upgrade"}));
  command->add_option("--to", options->to,
                      "the version that you upgrade to: k3s=v1.32.5, opencloud=7.2");
  add_parsed(*command, "--wait", options->wait, parse_duration,
             "retry until all is well, for up to: 1h");
  command->add_option("--rule", options->rules, "only these rules (see `ernstfall list lint`)");
  command
      ->add_option("--runs", options->runs,
                   "folder of runs, to show the measured harm beside a warning")
      ->capture_default_str()
      ->check(CLI::ExistingDirectory);
  command->add_flag("--all", options->output.all,
                    "also list the rules that passed, and advise although a run holds the cluster");
  add_output_options(*command, options->output);
}

void add_scenario(const Commands& commands) {
  const Commands below = commands.add_parent(
      {"scenario", "write your own scenarios", "new --cluster home.yaml", kDone});
  const auto [command, options] = below.add<NewScenario>(
      write_new_scenario, {"new", "write a commented scenario file, asking for missing options",
                           "--cluster home.yaml --fault node.reboot --on borg"});
  add_cluster_options(*command, options->cluster);
  command->add_option("--fault", options->fault.fault, "see `ernstfall list faults`");
  command->add_option("--on", options->fault.on, "node, or role:ROLE");
  command->add_option("--with", options->fault.with, "fault parameter, NAME=VALUE; repeatable");
  command->add_option("--hold", options->fault.hold, "how long the fault lasts (default: 30s)");
  command->add_option("--rto-max", options->allowed, "longest acceptable outage (default: 60s)");
  command->add_option("--title", options->title, "default: fault and node");
  command->add_option("--output", options->output, "default: scenarios/TITLE.yaml");
}

void add_validate(const Commands& commands) {
  const auto [command, options] = commands.add<ValidateRequest>(
      validate_files, {"validate", "check cluster, scenario, topology and remedy files (offline)",
                       "home.yaml my-scenario.yaml", "0 every file is valid"});
  command->add_option("files", options->files, "files")->required();
  auto* cluster = command->add_option("--cluster", options->cluster.file,
                                      "cluster file that the scenarios must fit");
  command->add_option("--lab", options->cluster.lab, "or a lab, by name")->excludes(cluster);
  command->add_option("--as", options->as, "kind of file (default: detected from its keys)")
      ->check(CLI::IsMember({"cluster", "scenario", "topology", "remedy"}));
  add_json_option(*command, options->json);

  const auto [print, schema] = commands.add<SchemaOptions>(
      print_schema, {"schema", "print the keys of a file format", "cluster --markdown", kDone});
  print->add_option("kind", schema->kind, "scenario, cluster, topology or remedy")
      ->required()
      ->check(CLI::IsMember({"scenario", "cluster", "topology", "remedy"}));
  print->add_flag("--markdown", schema->markdown,
                  "print Markdown tables (default: JSON Schema, draft 2020-12)");
}

void add_notify(const Commands& commands) {
  const auto [command, options] = commands.add<NotifyRequest>(
      test_notifiers, {"notify", "test the cluster file's notifications",
                       "--cluster home.yaml --test", "0 every notification was delivered"});
  add_cluster_options(*command, options->cluster);
  command->add_flag("--test", options->test, "send a test message to every recipient");
  // These two are for the unit and for a nightly run's watcher, so the help leaves them out.
  command->add_option("--after-night", options->after_night)->group("");
  command->add_option("--pid", options->pid)->group("");
  add_language_option(*command, options->language);
}

}  // namespace

void add_setup_commands(CLI::App& app, Context& context) {
  for (const auto add : {add_init, add_check, add_list, add_scenario, add_validate, add_notify})
    add({app, context, "Commands to set up"});
}

}  // namespace ernstfall::cli
