// node_dead_man: when a timer on a node is armed, proven and extended by dead_man.sh.
#include "harness/execution/inject/node_dead_man.h"

#include "embedded/inject.h"
#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr Nanos kArmAskMax = std::chrono::seconds(20);  // scaled

// A script as a file on the node: its arguments are set in its first line.
std::string script_file(const std::string& script, const std::string& token, const Argv& args) {
  return shell_quote(with_more({"set", "--", token}, args)) + "\n" + script;
}

struct Files {
  std::string undo;
  std::string undone;
  std::string fire;
};
std::string write_line(std::string_view name, const std::string& text) {
  return fmt::format("printf %s {} >\"$keep/{}\" || no \"$keep/{} cannot be written\"\n",
                     shell_quote_word(text), name, name);
}

std::string script_for(const NodeDeadMan& dead_man, const std::string& step,
                       const std::string& calls) {
  return node_script({embedded::dead_man_sh, dead_man.survives_reboot}, calls, step);
}

Files files_of(const NodeDeadMan& dead_man, double time_scale) {
  return {script_file(with_time_scale(dead_man.undo, time_scale), dead_man.token, dead_man.args),
          script_file(with_time_scale(dead_man.undone, time_scale), dead_man.token, dead_man.args),
          script_file(script_for(dead_man, "fire", "fire"), dead_man.token, {})};
}

}  // namespace

Status NodeDeadMen::ask(const NodeDeadMan& dead_man, const std::string& step,
                        const std::string& calls, Argv args, Deadline deadline,
                        const std::stop_token& stop) {
  Remote* remote = nodes_.remote(dead_man.node);
  if (remote == nullptr) return fail(Errc::internal, "no such node \"{}\"", dead_man.node);
  args.insert(args.begin(), dead_man.token);
  ERNSTFALL_TRY(const ExecResult result,
                exec_script(*remote, script_for(dead_man, step, calls), args, deadline, stop));
  if (result.ok()) return {};
  return fail_at(Errc::refused, dead_man.node, "rollback timer: {}", result.summary());
}

Status NodeDeadMen::arm(const NodeDeadMan& dead_man, const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(3 * nodes_.cluster().scaled(kArmAskMax));
  const Files files = files_of(dead_man, nodes_.cluster().time_scale);
  // One script with the files embedded: each separate command costs a slow node a second.
  const std::string calls = "prepare\n" + write_line("undo", files.undo) +
                            write_line("undone", files.undone) + write_line("fire", files.fire) +
                            "arm \"$1\" \"$2\"\nprove \"$3\" \"$4\" \"$5\"";
  const auto seconds = (fires_after_ + dead_man.waits_longer) / std::chrono::seconds(1);
  ERNSTFALL_CHECK(ask(dead_man, "arm", calls,
                      {std::to_string(seconds), dead_man.survives_reboot ? "yes" : "no",
                       sha256_hex(files.undo), sha256_hex(files.undone), sha256_hex(files.fire)},
                      deadline, stop));
  {
    const std::lock_guard lock(mutex_);
    armed_[dead_man.token] = {dead_man, ""};
    if (!heartbeat_.joinable())
      heartbeat_ = Thread([this](const std::stop_token& end) { heartbeat(end); });
  }
  return {};
}

Status NodeDeadMen::prove(const std::string& token, const std::stop_token& stop) {
  std::optional<Armed> armed;
  {
    const std::lock_guard lock(mutex_);
    if (const auto it = armed_.find(token); it != armed_.end()) armed = it->second;
  }
  if (!armed) return fail(Errc::internal, "no rollback timer was armed for fault {}", token);
  const NodeDeadMan& dead_man = armed->dead_man;
  if (!armed->lost.empty()) return fail_at(Errc::refused, dead_man.node, "{}", armed->lost);
  const Files files = files_of(dead_man, nodes_.cluster().time_scale);
  return ask(dead_man, "prove", "prove \"$@\"",
             {sha256_hex(files.undo), sha256_hex(files.undone), sha256_hex(files.fire)},
             Deadline::after(nodes_.cluster().scaled(kArmAskMax)), stop);
}

void NodeDeadMen::release(const std::string& token) {
  const std::lock_guard lock(mutex_);
  armed_.erase(token);
}

// Four chances before it fires. A node that does not answer is no reason to give up: that is what
// the dead-man is for.
void NodeDeadMen::heartbeat(const std::stop_token& stop) {
  while (sleep_until(Deadline::after(fires_after_ / 5), stop)) {
    std::vector<NodeDeadMan> all;
    {
      const std::lock_guard lock(mutex_);
      for (const auto& [token, armed] : armed_)
        if (armed.lost.empty()) all.push_back(armed.dead_man);
    }
    in_parallel(all, [&](const NodeDeadMan& dead_man) {
      const auto status =
          ask(dead_man, "extend", "extend", {}, Deadline::after(fires_after_ / 2), stop);
      if (status || status.error().code != Errc::refused) return;
      const std::lock_guard lock(mutex_);
      if (const auto it = armed_.find(dead_man.token); it != armed_.end())
        it->second.lost = status.error().what;
    });
  }
}

}  // namespace ernstfall
