// executor: performs actions through Remote and Power, and polls for observations.
#include "harness/execution/inject/executor.h"

#include <variant>

#include "harness/execution/faults/node_script.h"
#include "harness/execution/inject/large_upload.h"
#include "harness/execution/inject/refused_login.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

using std::chrono::seconds;

// How long one query to a node may take; scaled.
constexpr Nanos kAskTimeout = seconds(10);  // a script may take three times as long
constexpr Nanos kStaysUp = seconds(3);      // scaled, as are the next four
constexpr Nanos kKnockAfter = seconds(1);
constexpr Nanos kSilentWhenOff = seconds(2);
constexpr Nanos kSilentWhenDown = seconds(3);
// A port that answers for this long without a word of SSH: the node hangs in its shutdown or start,
// or it is dead behind something that forwards the port.
constexpr Nanos kHungAfter = std::chrono::minutes(2);
constexpr Nanos kPollPeriod = std::chrono::milliseconds(250);

}  // namespace

Result<std::unique_ptr<NodeSet>> NodeSet::open(const Cluster& cluster, const World& world,
                                               Sudo sudo) {
  std::map<std::string, std::unique_ptr<Remote>> remotes;
  std::map<std::string, std::unique_ptr<Power>> powers;
  for (Node node : cluster.nodes) {
    node.ssh.sudo = sudo;
    ERNSTFALL_TRY(remotes[node.name], world.remote(node, cluster.time_scale));
    if (node.power.kind != PowerConfig::Kind::none) {
      ERNSTFALL_TRY(powers[node.name], world.power(node, cluster.time_scale));
    }
  }
  return std::make_unique<NodeSet>(cluster, std::move(remotes), std::move(powers), world);
}

NodeSet::NodeSet(const Cluster& cluster, std::map<std::string, std::unique_ptr<Remote>> remotes,
                 std::map<std::string, std::unique_ptr<Power>> powers, const World& world)
    : cluster_(cluster), world_(world), remotes_(std::move(remotes)), powers_(std::move(powers)) {}

Remote* NodeSet::remote(std::string_view node) const {
  const auto it = remotes_.find(std::string(node));
  return it == remotes_.end() ? nullptr : it->second.get();
}

Power* NodeSet::power(std::string_view node) const {
  const auto it = powers_.find(std::string(node));
  return it == powers_.end() ? nullptr : it->second.get();
}

// A last check before acting: the preceding queries may have taken a long time.
Status Executor::still_wanted(const Action& action, const std::stop_token& stop) const {
  if (!stop.stop_requested() && nodes_.may_act()) return {};
  return fail(Errc::cancelled, "stopped before this was begun: {}", describe(action));
}

Result<std::string> Executor::perform(const Action& action, const std::stop_token& stop,
                                      const LookAgain& look_again) {
  ERNSTFALL_CHECK(still_wanted(action, stop));
  const auto silent = [](const Status& status) -> Result<std::string> {
    if (!status) return tl::unexpected(status.error());
    return std::string();
  };
  return std::visit(
      Overloaded{[&](const RemoteAction& a) { return silent(run_remote(a, stop)); },
                 [&](const SwitchPower& a) { return silent(run_power(a, stop, look_again)); },
                 [&](const ReviveAction& a) { return silent(run_revive(a, stop)); },
                 [&](const UploadAction& a) { return silent(run_upload(nodes_, a, stop)); },
                 [&](const ScriptAction& a) {
                   return run_script(a.node, a.token, a.script, a.args,
                                     Deadline::after(scaled(a.timeout)), stop);
                 }},
      action);
}

Result<std::string> Executor::output_of(const std::string& node, const std::string& script,
                                        const Argv& args, Deadline deadline,
                                        const std::stop_token& stop) {
  Remote* remote = nodes_.remote(node);
  if (remote == nullptr) return fail(Errc::internal, "no such node \"{}\"", node);
  ERNSTFALL_TRY(const ExecResult result,
                exec_script(*remote, with_time_scale(script, nodes_.cluster().time_scale), args,
                            deadline, stop));
  if (!result.ok()) return fail_at(Errc::protocol, node, "{}", result.summary());
  return result.out;
}

Result<std::string> Executor::run_script(const std::string& node, const std::string& token,
                                         const std::string& script, const Argv& args,
                                         Deadline deadline, const std::stop_token& stop) {
  ERNSTFALL_TRY(const std::string out,
                output_of(node, script, with_more({token}, args), deadline, stop));
  const std::string_view said = trim(out);
  return std::string(said.substr(0, said.find('\n')));
}

Result<Executor::Begun> Executor::begin(const ScriptAction& action,
                                        std::optional<std::int64_t> at_ns,
                                        const std::stop_token& stop) {
  ERNSTFALL_CHECK(still_wanted(action, stop));
  Argv all = with_more({action.token}, action.args);
  if (at_ns) all.insert(all.begin(), "at:" + std::to_string(*at_ns));
  ERNSTFALL_TRY(const std::string out, output_of(action.node, action.script, all,
                                                 Deadline::after(scaled(action.timeout)), stop));
  Begun begun;
  const std::string mark = "ernstfall-" + action.token + " begun ";
  for (const std::string& line : split(out, '\n')) {
    if (line.rfind(mark, 0) != 0) {
      if (begun.said.empty()) begun.said = std::string(trim(line));
      continue;
    }
    if (const auto at = parse_number<std::int64_t>(trim(line.substr(mark.size()))))
      begun.begun_ns = at;
  }
  return begun;
}

Status Executor::run_remote(const RemoteAction& action, const std::stop_token& stop) {
  Remote* remote = nodes_.remote(action.node);
  if (remote == nullptr) return fail(Errc::internal, "no such node \"{}\"", action.node);
  const std::string where = action.node + ": " + action.name;
  const MaskedCommand masked = action.masked();
  RemoteCommand command{action.argv, {}, 1U << 16U};
  if (!masked.secrets.empty()) command.masked_argv = masked.words;
  for (int attempt = 1;; ++attempt) {
    ERNSTFALL_CHECK(still_wanted(action, stop));
    const Deadline deadline = Deadline::after(scaled(action.timeout));
    auto result = remote->exec(command, deadline, stop);
    if (result) result->err = masked.mask_output(result->err);
    if (result && (result->ok() || action.connection_dies)) return {};
    if (!result && action.connection_dies && is_missed_answer(result.error())) return {};
    if (!result && result.error().code == Errc::cancelled) return tl::unexpected(result.error());
    const std::string why = result ? result->summary() : result.error().what;
    if (attempt >= action.attempts)
      return fail_at(result ? Errc::protocol : result.error().code, where, "{}", why);
    if (!sleep_until(Deadline::after(seconds(1)), stop))
      return fail_at(Errc::cancelled, where, "stopped between attempts");
  }
}

Status Executor::run_power(const SwitchPower& action, const std::stop_token& stop,
                           const LookAgain& look_again) {
  Power* power = nodes_.power(action.node);
  if (power == nullptr)
    return fail_at(Errc::unsupported, action.node, "this node has no power control");
  const auto in_time = [this] { return Deadline::after(scaled(kPowerOrderMax)); };
  if (action.operation == SwitchPower::Operation::on) return power->on(in_time(), stop);
  const int orders_before = power->sent().orders;
  ERNSTFALL_CHECK(power->off(in_time(), stop, look_again));
  if (action.operation == SwitchPower::Operation::off) return {};
  // An order that had to be repeated may arrive twice, and must find the node still off.
  const bool was_repeated = power->sent().orders > orders_before + 1;
  const Nanos off_for = std::max(action.off_for, was_repeated ? scaled(kPowerOrderMax) : Nanos());
  if (!sleep_until(Deadline::after(off_for), stop))
    return fail_at(Errc::cancelled, action.node, "stopped while the power was off");
  return power->on(in_time(), stop);
}

Status Executor::run_revive(const ReviveAction& action, const std::stop_token& stop) {
  const Deadline grace = Deadline::after(scaled(action.grace));
  while (!grace.expired()) {
    if (boot_id(action.node, grace.at_most(scaled(kAskTimeout)), stop)) return {};
    if (!sleep_until(grace.at_most(kPollPeriod), stop))
      return fail_at(Errc::cancelled, action.node, "stopped while waiting for the node");
  }
  const bool dead = is_dead(action.node, stop);
  ERNSTFALL_CHECK(still_wanted(action, stop));
  if (!dead) return {};  // the proof of the undo waits for it
  return run_power({action.node, SwitchPower::Operation::cycle, seconds(1)}, stop);
}

bool Executor::is_dead(const std::string& node, const std::stop_token& stop) {
  Remote* remote = nodes_.remote(node);
  if (remote == nullptr) return false;
  // Longer than SSH takes to give a node up, so that a timeout means that the connection lives.
  const SshAccess& ssh = nodes_.cluster().find_node(node)->ssh;
  const Nanos patience = scaled(4 * ssh.keepalive + ssh.connect_timeout + kAskTimeout);
  const Deadline hung = Deadline::after(scaled(kHungAfter));
  do {
    const SignOfLife sign = remote->knock(Deadline::after(scaled(kSilentWhenDown)), stop);
    if (sign == SignOfLife::none) return true;
    if (sign == SignOfLife::greeting) return false;
    const auto id = boot_id(node, Deadline::after(patience), stop);
    if (id || id.error().code != Errc::unreachable) return false;
    if (sign == SignOfLife::unknown || hung.expired()) return true;
  } while (sleep_until(hung.at_most(scaled(kAskTimeout)), stop));
  return false;
}

bool Executor::Heard::may_be_slow() const {
  return sign == SignOfLife::greeting ||
         (sign != SignOfLife::none && boot_id.error().code == Errc::timeout);
}

// The knock runs beside the question, so that it does not delay a confirmation.
Executor::Heard Executor::listen_to(const std::string& node, Deadline deadline,
                                    const std::stop_token& stop) {
  Heard heard;
  Thread knock([&](const std::stop_token& answered) {
    Remote* remote = nodes_.remote(node);
    if (remote != nullptr && sleep_until(Deadline::after(scaled(kKnockAfter)), answered))
      heard.sign = remote->knock(deadline, answered);
  });
  heard.boot_id = boot_id(node, deadline, stop);
  knock.stop();
  return heard;
}

// Silence is all that a dead node shows. The proof follows at the undo: a new boot id.
Result<Text> Executor::see_down(const NodeWentDown& down, Deadline deadline,
                                const std::stop_token& stop) {
  Heard heard = listen_to(down.node, deadline.at_most(scaled(kSilentWhenDown)), stop);
  if (!heard.boot_id && is_missed_answer(heard.boot_id.error())) {
    // One lost query is not a dead node. One that may be slow gets all the time there is.
    if (!sleep_until(deadline.at_most(kPollPeriod), stop))
      return fail_at(Errc::cancelled, down.node, "stopped while watching the node");
    heard = listen_to(
        down.node, heard.may_be_slow() ? deadline : Deadline::after(scaled(kSilentWhenDown)), stop);
  }
  const Result<std::string>& id = heard.boot_id;
  if (id && *id == down.boot_id_before)
    return fail_at(Errc::protocol, down.node, "the node answers, with the boot id of before");
  if (id) return Text(Msg::rec_boot_id, {*id});
  if (!is_missed_answer(id.error())) return tl::unexpected(id.error());
  if (heard.may_be_slow())
    return fail_at(Errc::timeout, down.node,
                   "the node does not answer in time, but may only be slow; see time_scale");
  return Text(Msg::rec_asked_twice, {id.error().what});
}

Result<std::string> Executor::boot_id(const std::string& node, Deadline deadline,
                                      const std::stop_token& stop) {
  Remote* remote = nodes_.remote(node);
  if (remote == nullptr) return fail(Errc::internal, "no such node \"{}\"", node);
  const Argv ask =
      nodes_.cluster().find_node(node)->is_in_docker()
          ? Argv{"sh", "-c", fmt::format("{}container_boot_id", embedded::docker_boot_id_sh)}
          : Argv{"cat", "/proc/sys/kernel/random/boot_id"};
  ERNSTFALL_TRY(const std::string out, exec_ok(*remote, ask, deadline, stop));
  const std::string id(trim(out));
  if (id.size() != 36)
    return fail_at(Errc::protocol, node, "the boot id reads \"{}\"", elide(id, 60));
  return id;
}

// "running", "starting", "stopping" ...; the exit code adds nothing.
Result<std::string> Executor::system_state(const std::string& node, Deadline deadline,
                                           const std::stop_token& stop) {
  // A container has no start-up of its own. The run waits for Kubernetes afterwards.
  if (nodes_.cluster().find_node(node)->is_in_docker()) return "running";
  ERNSTFALL_TRY(
      const ExecResult state,
      nodes_.remote(node)->exec({{"systemctl", "is-system-running"}, {}, 4096}, deadline, stop));
  return std::string(trim(state.out));
}

Result<Text> Executor::observe(const Observation& observation, Deadline deadline,
                               const std::stop_token& stop, std::string* boot_id_seen) {
  Text instead;
  RefusedLogin refusal(scaled(RefusedLogin::kOnlyRootMax));
  while (true) {
    // Only NodeWentDown has to outlast SSH's own limits; the others gain more from asking again.
    const Nanos ask =
        (std::holds_alternative<ScriptSees>(observation) ? 3 : 1) * scaled(kAskTimeout);
    const bool patient = std::holds_alternative<NodeWentDown>(observation);
    auto seen = look(observation, patient ? deadline : deadline.at_most(ask), stop, boot_id_seen);
    if (seen || seen.error().code == Errc::cancelled || seen.error().code == Errc::host_key)
      return seen;
    const bool is_refused = seen.error().code == Errc::auth;
    if (is_refused && (!refusal.may_pass() || std::holds_alternative<PowerIsOff>(observation) ||
                       std::holds_alternative<ServiceHolds>(observation)))
      return seen;
    // A look that the deadline cut short says less than the one before.
    if (instead.empty() || !deadline.expired() || seen.error().code != Errc::timeout)
      instead = message_of(seen.error());
    if (deadline.expired())
      return fail_with(Errc::timeout, Text(Msg::rec_expected_that,
                                           {inner(describe(observation)), inner(instead)}));
    if (!sleep_until(deadline.at_most(is_refused ? RefusedLogin::kPeriod : kPollPeriod), stop))
      return fail(Errc::cancelled, "stopped while waiting until {}",
                  describe(observation).english());
  }
}

Result<Text> Executor::look(const Observation& observation, Deadline deadline,
                            const std::stop_token& stop, std::string* boot_id_seen) {
  const auto power_is_off = [&](const PowerIsOff& o) -> Result<Text> {
    Power* power = nodes_.power(o.node);
    if (power == nullptr) return fail_at(Errc::unsupported, o.node, "no power control to ask");
    ERNSTFALL_TRY(const bool on, power->is_on(deadline, stop));
    if (on) return fail_at(Errc::protocol, o.node, "the power control says on");
    // Cross-check: a power control can be wrong, or refer to another machine.
    const auto [id, sign] = listen_to(o.node, Deadline::after(scaled(kSilentWhenOff)), stop);
    if (id || sign == SignOfLife::greeting)
      return fail_at(Errc::protocol, o.node, "the node still answers over SSH");
    if (!is_missed_answer(id.error())) return tl::unexpected(id.error());
    return Text(Msg::rec_off_and_silent, {power->describe(), id.error().what});
  };
  const auto went_down = [&](const NodeWentDown& o) { return see_down(o, deadline, stop); };
  const auto is_back = [&](const NodeIsBack& o) -> Result<Text> {
    ERNSTFALL_TRY(const std::string id, boot_id(o.node, deadline, stop));
    if (boot_id_seen != nullptr) *boot_id_seen = id;
    if (id == o.boot_id_before && !o.accept_unchanged)
      return fail_at(Errc::protocol, o.node, "the node answers, but with the boot id of before");
    if (id == o.boot_id_before) {
      // A command that takes it down may still be on its way: it has to stay for a moment.
      if (!sleep_until(Deadline::after(scaled(kStaysUp)), stop))
        return fail_at(Errc::cancelled, o.node, "stopped while watching the node");
      ERNSTFALL_TRY(const std::string again, boot_id(o.node, deadline, stop));
      ERNSTFALL_TRY(const std::string word, system_state(o.node, deadline, stop));
      if (again != id || word == "stopping")
        return fail_at(Errc::protocol, o.node, "the node is going down only now");
      return Text(Msg::rec_never_down);
    }
    // degraded: started, with a failed unit; which units failed is the residue check's question.
    ERNSTFALL_TRY(const std::string word, system_state(o.node, deadline, stop));
    if (word != "running" && word != "degraded")
      return fail_at(Errc::protocol, o.node, "the node answers, and its start-up is \"{}\"", word);
    return Text(Msg::rec_new_boot_id, {id, word});
  };
  const auto script_sees = [&](const ScriptSees& o) -> Result<Text> {
    return run_script(o.node, o.token, o.script, o.args, deadline, stop);
  };
  const auto service_holds = [&](const ServiceHolds& o) { return see_upload(nodes_, o, stop); };
  return std::visit(Overloaded{power_is_off, went_down, is_back, script_sees, service_holds},
                    observation);
}

}  // namespace ernstfall
