// shell: one function per script. The scripts themselves are tested in tests/unit/execution/faults and on labs.
#include "tests/sim/shell.h"

#include <gtest/gtest.h>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "tests/mocks/sim_http.h"

namespace ernstfall::sim {
namespace {

ExecResult says(std::string out) {
  return {.exit_code = 0, .signal = {}, .out = std::move(out), .err = {}};
}
ExecResult fails_if(std::string why, int exit_code = 1) {
  return {.exit_code = why.empty() ? 0 : exit_code, .signal = {}, .out = {}, .err = std::move(why)};
}

std::int64_t clock_ns(const Machine& machine) {
  return (wall_now() + machine.clock_ahead).time_since_epoch() / 1ns;
}
std::string boot_id(const Machine& machine) {
  return fmt::format("{:0>8}-0000-0000-0000-{:012}\n", machine.name, machine.boots);
}

std::string events_now(const std::vector<std::string>& objects, const std::string& stamp) {
  std::string text;
  for (const std::string& object : objects) text += stamp + "exists " + object + "\n";
  return text + stamp + "exists -\n";
}

ExecResult state(Model& model, const Machine& machine, const std::string& depth) {
  if (depth == "writes") return says("== refused-writes\n");
  std::string text;
  if (machine.has_drbd) {
    std::vector<std::string> objects = model.drbd_objects(machine);
    for (const std::string& object : model.other_resource(machine)) objects.push_back(object);
    text = "== events2\n" + events_now(objects, "");
  }
  if (depth == "replicas") return says(text);
  text += "== kernel\n" + model.traits.kernel + "\n== os\nDebian 12\n== boot\n" + boot_id(machine);
  if (depth == "fingerprint") text += "== packages\nlibc6\t" + model.traits.libc + "\n";
  if (machine.has_drbd)
    text += fmt::format("== drbd-options\nresource r0 {{\n net {{\n  ping-timeout {};\n }}\n}}\n",
                        model.traits.peer_timeout / 100ms);
  text += "== failed-units\n== units\n== unit-list\n";
  if (machine.serves_from) text += "cloud.service loaded active running\n";
  if (steady_now() < machine.flushes_until)
    text += "ernstfall-flush.service loaded active running\n";
  if (machine.runs_backup) text += "backup.service loaded active running\n";
  text += "== jobs\ntimer backup.service\n== marks\n";
  if (!machine.marks.empty()) text += "/run/ernstfall\n";
  text += "== lock\n" + (steady_now() < machine.lock_until ? machine.lock_owner : "") + "\n";
  return says(text + "== mounts\n" + (machine.mounted ? "/dev/drbd0 /srv/cloud ext4 rw\n" : ""));
}

ExecResult cluster_lock(Machine& machine, const Argv& args) {
  const bool is_taken = !machine.lock_owner.empty() && machine.lock_owner != args[1] &&
                        steady_now() < machine.lock_until;
  if (is_taken) return fails_if(args[0] == "release" ? "" : "in use by " + machine.lock_owner, 3);
  machine.lock_owner = args[0] == "release" ? "" : args[1];
  machine.lock_until = steady_now() + std::chrono::seconds(std::stoi(args[2]));
  return says("");
}

ExecResult apply(Machine& machine, const std::string& token, const std::string& program,
                 Argv args) {
  const auto mark = machine.marks.find(token);
  if (mark == machine.marks.end() || mark->second.undo_begun)
    return fails_if("not applied: its undo has begun already");
  // A link that is shaped stays as quick as it was.
  if (!contains(Argv{"filter", "hold", "kill", "disconnect", "fill", "shape"}, program))
    ADD_FAILURE() << "the simulation has no fault script " << program;
  mark->second.program = program;
  mark->second.applied_at = steady_now();
  if (program == "filter" && args[8] != "0" && args[9] == "0")
    mark->second.lasts = parse_duration(args[8] + "s").value();
  mark->second.args = std::move(args);
  if (program == "kill") machine.serves_from.reset();
  if (program == "disconnect") machine.stands_alone = true;
  return says(fmt::format("ernstfall-{} begun {}\n", token, clock_ns(machine)));
}

// The steps of harness/execution/run/protection/flush.sh.
ExecResult flush(Model& model, Machine& machine, const std::string& step, const Argv& args) {
  if (step == "secure_writes") pass(1s);
  if (step == "end_flushing") machine.flushes_until = {};
  if (step == "keep_flushing")
    machine.flushes_until = steady_now() + std::chrono::seconds(std::stoi(args.front()));
  model.write_back(machine, SteadyTime::max());
  const bool proves = step == "secure_writes" || step == "try_flush";
  const bool is_alone = proves && machine.primary && !model.is_redundant();
  return fails_if(is_alone ? "no standby is connected and UpToDate" : "");
}

// The model does not know when a file was changed, so the user's last one stands for them.
ExecResult changed_files(const Model& model, const Machine& machine, const std::string& mount) {
  if (!machine.mounted) return fails_if("nothing is mounted at " + mount);
  Argv words{std::to_string(clock_ns(machine) / kNsPerSecond), mount};
  if (!model.user_files.empty()) words.push_back(model.user_files.back());
  return says(join(words, std::string(1, '\0')));
}

// What `check` needs to give its advice in an outage.
ExecResult host_facts(const Machine& machine) {
  return says(fmt::format(
      "== mounts\n{}== fstab\n== on-drbd\n== boot-flaws\n== space\n== inodes\n== ext4-errors\n"
      "== stopped-service\n{}== end\n",
      machine.mounted ? "/dev/drbd0 /srv/cloud ext4 rw\n" : "",
      machine.serves_from ? "" : "cloud.service\n"));
}

ExecResult drbd_facts(const Model& model, const Machine& machine) {
  constexpr int kShared = 0x10;
  const int own = kShared + (&machine == &model.prod ? 2 : 4);
  return says(fmt::format(
      "== version\nversion: 8.4.11\n== events2\n{}== generations\n{:016X}:{:016X}:{:016X}:{:016X}\n"
      "== boot-wait\n{}== config\nresource r0 {{ net {{ protocol C; }} }}\n"
      "== options\nresource r0 {{\n net {{\n  protocol C;\n }}\n}}\n== managers\n== astray\n"
      "== modules\n== boot-service\ndisabled\n== end\n",
      events_now(model.drbd_objects(machine), ""), machine.has_new_data ? own : kShared,
      machine.has_new_data ? kShared : 0, 0, 0, machine.promotes_at_connect ? "70\n" : ""));
}

// The steps of harness/execution/faults/node.sh and of the dead-man.
ExecResult fault_step(Model& model, Machine& machine, const Argv& order, Argv args) {
  const std::string& step = order.front();
  if (args.front().starts_with("at:")) {
    pass(Nanos(std::stoll(args.front().substr(3)) - clock_ns(machine)));
    args.erase(args.begin());
  }
  const std::string token = args.front();
  args.erase(args.begin());
  if (step.find("flush") != std::string::npos || step == "secure_writes")
    return flush(model, machine, step, args);
  if (step == "changed_files") return changed_files(model, machine, args.front());
  if (step == "apply") return apply(machine, token, order.back(), std::move(args));
  if (step == "arm") {
    const Nanos after = std::chrono::seconds(std::stoi(args[0]));
    machine.marks.emplace(token, Mark{steady_now() + after, after, args[1] == "yes"});
  }
  if (step == "disarm") {
    // Without its dead-man, a fault that was not undone stays for ever.
    if (auto mark = machine.marks.extract(token); mark && !mark.mapped().program.empty()) {
      mark.key() = "forgotten";
      mark.mapped().fires_at = SteadyTime::max();
      machine.marks.insert(std::move(mark));
    }
  }
  const auto found = machine.marks.find(token);
  Mark* const mark = found == machine.marks.end() ? nullptr : &found->second;
  const bool in_effect = mark != nullptr && !mark->program.empty();
  if (mark != nullptr && step == "undo") model.undo(machine, *mark);
  if (mark != nullptr && step == "extend") mark->fires_at = steady_now() + mark->fires_after;
  if (mark == nullptr && (step == "extend" || step == "prove")) return fails_if("it has fired");
  if (step == "confirm" && !in_effect) return fails_if("it is not in effect");
  if (step == "undone" && in_effect) return fails_if("it is still in effect");
  if (step == "no_mark" && mark != nullptr) return fails_if("a mark is still there");
  return says("seen\n");
}

ExecResult sweep(Model& model, Machine& machine) {
  for (auto& [token, mark] : machine.marks) model.undo(machine, mark);
  machine.marks.clear();
  return says("");
}

// The calls that second_look.cpp appends to its script. A node's request passes by Model::ban.
ExecResult second_look(Model& model, const Machine& machine, const std::string& script) {
  std::string text = "== greeted\n";
  std::vector<Write> requests;
  for (const std::string& line : split(script, '\n')) {
    const Argv parts = split(line, '"');
    if (line.starts_with("greet ") && model.passes(machine, &model.node(words_of(line)[1]), "22"))
      text += words_of(line)[1] + "\n";
    if (line.starts_with("url = "))
      requests.emplace_back().target = parts[1].substr(parts[1].find('/', 8));
    if (line.starts_with("request = ")) requests.back().method = parts[1];
    if (line.starts_with("header = ")) requests.back().headers.push_back(parts[1]);
    if (line.starts_with("data-raw = ")) requests.back().body = parts[1];
    if (line.starts_with("user = "))
      requests.back().headers.push_back(
          "Authorization: " +
          mocks::basic_authorization(split(parts[1], ':')[0], split(parts[1], ':')[1]));
  }
  const Deadline deadline = Deadline::after(8s);  // before SSH gives up
  for (std::size_t i = 0; i < requests.size() && machine.has_curl; ++i) {
    Write& request = requests[i];
    request.headers.push_back(fmt::format("Content-Length: {}", request.body.size()));
    const auto answer = ask<mocks::HttpServer::Answer>(deadline, {}, [&model, request, deadline] {
      return model.serve(request, deadline.time());
    });
    text += fmt::format("== {}\n", i);
    if (!answer || answer->fault != mocks::HttpServer::Answer::Fault::none)
      return says(text + "|\n|000   28\n== end\n");
    text += fmt::format("|{}\n|{} {} {} 0\n", replace_all(answer->body, "\n", "\n|"),
                        answer->status, machine.address, model.load.address);
    if (answer->status == 401 || answer->status == 429) break;
  }
  return says(text + "== end\n");
}

ExecResult runbook_step(Model& model, Machine& machine, const Argv& argv) {
  const std::string line = join(argv, " ");
  if (line.starts_with("drbdadm primary"))
    return fails_if(model.promote(machine, contains(argv, "--force")));
  if (line.starts_with("drbdadm secondary")) return fails_if(model.demote(machine));
  if (line.starts_with("drbdadm outdate")) {
    machine.disk = "Outdated";
    return says("");
  }
  if (starts_with_any(line, {"drbdadm connect", "drbdadm disconnect"})) {
    machine.stands_alone = line.starts_with("drbdadm disconnect");
    machine.promotes_at_connect = machine.promotes_at_connect && !machine.stands_alone;
    return says("");
  }
  if (line.starts_with("findmnt")) return {machine.mounted ? 0 : 1, "", "", ""};
  if (line.starts_with("mount")) return fails_if(model.mount(machine));
  if (line.starts_with("umount")) return fails_if(model.unmount(machine));
  if (starts_with_any(line, {"systemctl stop", "systemctl restart"})) machine.serves_from.reset();
  if (line.starts_with("systemctl stop")) return says("");
  if (starts_with_any(line, {"systemctl start", "systemctl restart"}))
    return fails_if(model.start_service(machine));
  ADD_FAILURE() << "the simulation has no command " << line;
  return fails_if("not found", 127);
}

}  // namespace

std::string order_name(const RemoteCommand& command) {
  return command.stdin_text.empty() ? join(command.argv, " ") : command.name();
}

ExecResult execute(Model& model, Machine& machine, const RemoteCommand& command) {
  const std::string order = order_name(command);
  const Argv& argv = command.argv;
  if (auto said = model.own_script ? model.own_script(machine, order, argv) : std::nullopt)
    return *said;
  if (order == "state") return state(model, machine, argv[2]);
  if (order == "second_look") return second_look(model, machine, command.stdin_text);
  if (order == "sweep") return sweep(model, machine);
  if (order == "cluster_lock") return cluster_lock(machine, {argv.begin() + 3, argv.end()});
  if (order == "mounts")
    return says(machine.is_off_volume ? "unit cloud.service (process 70) has /data on /dev/vda1 "
                                        "instead of the volume /srv/cloud\n=\n"
                                      : "=\n");
  if (order == "bad_moment") return says(steady_now() < machine.upgrades_until ? "dpkg\n" : "");
  if (order == "moved_route") return says(steady_now() < machine.moved_until ? "asking\n" : "");
  if (order == "timeouts" && model.traits.fatal_drop)
    return says("token 3000ms\nconsensus 3600ms\nwatchdog 7s\n");
  if (order == "resources")
    return says(fmt::format("== system-mounts\n/\n== system-0\n100 {} 5 15 0 0 0\n== end\n",
                            machine.root_free_percent));
  if (order == "host") return host_facts(machine);
  if (order == "drbd") return drbd_facts(model, machine);
  if (contains(
          Argv{"dying", "opencloud_inside", "entry", "settings", "k8s", "timeouts", "journals"},
          order))
    return says("== end\n");
  if (!command.stdin_text.empty())
    return fault_step(model, machine, words_of(order), {argv.begin() + 3, argv.end()});
  if (order.ends_with("boot_id")) return says(boot_id(machine));
  if (order.ends_with("is-system-running")) return says("running\n");
  if (order.starts_with("date"))
    return says(fmt::format("{}.{:09}\n", clock_ns(machine) / kNsPerSecond,
                            clock_ns(machine) % kNsPerSecond));
  if (order == "drbdadm --version") return says("DRBD_KERNEL_VERSION=8.4.11\n");
  if (order.starts_with("drbdsetup events2"))
    return says(events_now(model.drbd_objects(machine), machine.stamp() + " "));
  if (starts_with_any(order, {"dmesg", "journalctl", "drbdsetup status"})) return says("");
  return runbook_step(model, machine, argv);
}

}  // namespace ernstfall::sim
