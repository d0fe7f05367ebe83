// lab_command: `ernstfall lab ...`: the machines to try things on.
#include <fmt/core.h>
#include <unistd.h>

#include <cerrno>
#include <nlohmann/json.hpp>

#include "harness/commands/cli/options.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/text.h"
#include "lab/bmc.h"
#include "lab/lab.h"
#include "lab/lines/lines.h"

namespace ernstfall::cli {
namespace {

struct LabOptions {
  std::string lab = "homelab";
  std::string topology;
  std::string like;  // a cluster file
  std::string node;
  std::string site;
  std::string what;
  std::vector<std::string> argv;
  bool fresh = false;
  bool purge = false;
  bool json = false;
};

void say(std::string_view text) {
  fmt::print(stderr, "lab: {}\n", text);
}

Status replace_program(std::vector<std::string> argv) {
  std::vector<char*> pointers;
  for (std::string& word : argv) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  ::execvp(pointers.front(), pointers.data());
  return tl::unexpected(errno_error(argv.front(), "cannot start"));
}

Status ssh(const LabOptions& options, const std::vector<std::string>& words) {
  ERNSTFALL_TRY(std::vector<std::string> argv, lab_ssh_argv(options.lab, options.node));
  ERNSTFALL_CHECK(enter_lab_namespace(options.lab));
  const Argv command = with_more(options.argv, words);
  // As with ssh, one word is a line for the node's shell: 'a; b', 'ls /srv/*'. Several are a program
  // and its arguments, which arrive as they were typed.
  if (!command.empty())
    argv.push_back(command.size() == 1 ? command.front() : shell_quote(command));
  return replace_program(std::move(argv));
}

Status exec(const LabOptions& options, const std::vector<std::string>& words) {
  Argv command = with_more(options.argv, words);
  if (command.empty())
    return fail(Errc::usage, "lab exec: which command? ernstfall lab exec -- COMMAND...");
  ERNSTFALL_CHECK(enter_lab_namespace(options.lab));
  return replace_program(std::move(command));
}

Status console(const LabOptions& options) {
  ERNSTFALL_TRY(const std::string text, lab_console(options.lab, options.node, stop_on_signals()));
  fmt::print("{}", text);
  return {};
}

Status power(const LabOptions& options) {
  const std::stop_token stop = stop_on_signals();
  if (options.what != "status") {
    const LabPower what = options.what == "on"    ? LabPower::on
                          : options.what == "off" ? LabPower::off
                                                  : LabPower::cycle;
    ERNSTFALL_CHECK(lab_power(options.lab, options.node, what,
                              Deadline::after(std::chrono::seconds(60)), stop));
  }
  ERNSTFALL_TRY(const bool on, lab_power_status(options.lab, options.node));
  fmt::print("{}\n", on ? "on" : "off");
  return {};
}

Status status(const LabOptions& options) {
  ERNSTFALL_TRY(const LabStatus lab, lab_status(options.lab));
  if (options.json) {
    nlohmann::json nodes = nlohmann::json::array();
    for (const LabNodeStatus& node : lab.nodes)
      nodes.push_back({{"name", node.name},
                       {"address", node.address},
                       {"machine", node.machine},
                       {"powered", node.powered},
                       {"ended_by_itself", node.ended_by_itself},
                       {"pid", node.pid}});
    const nlohmann::json document{{"schema_version", 1},
                                  {"lab", lab.name},
                                  {"exists", lab.exists},
                                  {"up", lab.up},
                                  {"machines", lab.machines},
                                  {"boot_seconds", lab.boot_seconds},
                                  {"has_snapshot", lab.has_snapshot},
                                  {"folder", lab.folder.string()},
                                  {"nodes", nodes}};
    fmt::print("{}\n", document.dump(2));
    return {};
  }
  if (!lab.exists) {
    fmt::print("lab {}: not there\n", lab.name);
    return {};
  }
  fmt::print("lab {}: {}, {}, last boot {:.1f} s, {}\n", lab.name, lab.up ? "up" : "not up",
             lab.machines, lab.boot_seconds, lab.has_snapshot ? "snapshot" : "no snapshot");
  for (const LabNodeStatus& node : lab.nodes)
    fmt::print("  {:<10} {:<14} {}\n", node.name, node.address,
               node.ended_by_itself
                   ? "off, ended by itself; why: " +
                         as_usable_here(lab_command("console " + node.name, lab.name))
               : !node.powered ? "off"
               : node.pid == 0 ? "on"
                               : fmt::format("on (pid {})", node.pid));
  return {};
}

Status up(const LabOptions& options, bool named) {
  LabUpOptions up;
  up.topology = options.topology;
  if (!options.like.empty()) {
    ERNSTFALL_TRY(up.topology, write_twin(options.like));
    say("made like that cluster: " + up.topology.string());
  }
  up.name = named || up.topology.empty() ? options.lab : "";
  up.fresh = options.fresh;
  up.say = say;
  // No signal thread, because entering the namespace needs a single thread. A signal simply ends
  // `up`, and the next `up` or `down` finds everything that it left.
  return lab_up(up, {});
}

Status take_down(const LabOptions& options) {
  ERNSTFALL_CHECK(lab_down(options.lab, options.purge));
  say(options.lab +
      (options.purge ? " is removed" : " is down, and " + what_lab_keeps(options.lab)));
  return {};
}

Status kernel(const LabOptions& options) {
  ERNSTFALL_TRY(const std::string text, lab_kernel(options.topology, say, stop_on_signals()));
  fmt::print("{}", text);
  return {};
}

// For ipmi_sim alone.
Status chassis(const LabOptions& options) {
  ERNSTFALL_TRY(const std::string said,
                answer_chassis(options.lab, options.node, options.argv, stop_on_signals()));
  fmt::print("{}", said);
  return {};
}

Status list() {
  for (const std::string& lab : list_labs()) fmt::print("{}\n", lab);
  return {};
}

}  // namespace

bool passes_a_command_on(int argc, char** argv) {
  if (argc < 3 || std::string_view(argv[1]) != "lab") return false;
  const std::string_view what(argv[2]);
  return what == "ssh" || what == "exec";
}

void add_lab_commands(CLI::App& app, Context& context) {
  auto options = std::make_shared<LabOptions>();
  const Commands lab = Commands{app, context, "Commands for a lab on this machine"}.add_parent(
      {"lab", "manage disposable local clusters with real DRBD", "up",
       "0 done; `lab ssh` and `lab exec` return that of their command"});
  const auto add = [&](const Help& help, std::function<Status(CLI::App*)> run) {
    CLI::App* command = lab.declare(help);
    command->add_option("--lab", options->lab, "name of the lab")->capture_default_str();
    command->callback([command, run = std::move(run), &context] {
      if (const auto status = run(command); !status) report_error(context, status.error());
    });
    return command;
  };
  CLI::App* up_command = add({"up", "create or start a lab; safe to repeat", "--topology practice"},
                             [=](CLI::App* c) { return up(*options, c->count("--lab") > 0); });
  CLI::Option* topology = up_command->add_option("--topology", options->topology,
                                                 "topology file, or the name of a shipped one");
  up_command->add_flag("--fresh", options->fresh, "start from new disks instead of the snapshot");
  up_command
      ->add_option("--like", options->like,
                   "copy the cluster in this file; its nodes are only read")
      ->excludes(topology);
  add({"topology", "print a topology file that copies a real cluster", "--like home.yaml"},
      [=](CLI::App*) { return print_twin(options->like); })
      ->add_option("--like", options->like, "its cluster file")
      ->required();
  add({"kernel", "show which kernel to build custom modules for", "--topology quorum"},
      [=](CLI::App*) { return kernel(*options); })
      ->add_option("--topology", options->topology, "topology file, or the name of a shipped one");
  CLI::App* down =
      add({"down", "stop a lab, keeping its disks and snapshot", "--lab practice --purge"},
          [=](CLI::App*) { return take_down(*options); });
  down->add_flag("--purge", options->purge, "also delete the disks and snapshot");
  add({"status", "show a lab's machines and their state", "--lab practice"}, [=](CLI::App*) {
    return status(*options);
  })->add_flag("--json", options->json, "print one JSON document");
  add({"list", "list all labs", ""}, [](CLI::App*) { return list(); });
  add({"snapshot", "save the state of all machines", "--lab practice"},
      [=](CLI::App*) { return lab_snapshot(options->lab, {}, say); });
  add({"reset", "restore the snapshot", "--lab practice"},
      [=](CLI::App*) { return lab_reset(options->lab, {}, say); });
  CLI::App* ssh_command =
      add({"ssh", "open a shell or run a command on a node", "prod -- drbdadm status"},
          [=, &context](CLI::App*) { return ssh(*options, context.words); });
  ssh_command->add_option("node", options->node, "node")->required();
  ssh_command->add_option("command", options->argv, "command and its arguments");
  add({"console", "print a node's serial console output", "prod"},
      [=](CLI::App*) { return console(*options); })
      ->add_option("node", options->node, "node")
      ->required();
  add({"exec", "run a command in the lab's network", "-- ping -c 1 10.77.0.11"}, [=, &context](
                                                                                     CLI::App*) {
    return exec(*options, context.words);
  })->add_option("command", options->argv, "command and its arguments, after --");
  CLI::App* chassis_command = add({"chassis", "handle a management controller's request"},
                                  [=](CLI::App*) { return chassis(*options); });
  chassis_command->add_option("node", options->node, "node")->required();
  chassis_command->add_option("words", options->argv, "get power; set power 0; check power 1");
  add({"line", "carry the traffic of a site"},
      [=](CLI::App*) { return carry_line(options->lab, options->site); })
      ->add_option("site", options->site, "site")
      ->required();
  CLI::App* power_command = add({"power", "switch a node's power: off is a power cut", "prod off"},
                                [=](CLI::App*) { return power(*options); });
  power_command->add_option("node", options->node, "node")->required();
  power_command->add_option("what", options->what, "on, off, cycle or status")
      ->required()
      ->check(CLI::IsMember({"on", "off", "cycle", "status"}));
}

}  // namespace ernstfall::cli
