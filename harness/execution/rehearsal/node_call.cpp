// node_call: sends the script with its call, and sorts the ways in which it can end.
#include "harness/execution/rehearsal/node_call.h"

#include "harness/execution/faults/node_script.h"

namespace ernstfall {
namespace {

constexpr int kDefectExitCode = 3;  // copy.sh
constexpr std::size_t kMaxAnswerBytes = 32U << 20U;

}  // namespace

// The call is part of the script and travels on stdin, so no process list shows it.
Result<Argv> call_node(const NodeSet& nodes, const CalledNode& node, std::string_view script,
                       const Argv& call, Deadline deadline, const std::stop_token& stop) {
  Remote* remote = nodes.remote(node.name);
  if (remote == nullptr) return fail(Errc::refused, "no node is Primary");
  const RemoteCommand command{
      {"sh", "-s", "--", node.token, nodes.cluster().drbd->resource},
      with_time_scale(node_script({script, true}, shell_quote(call)), nodes.cluster().time_scale),
      kMaxAnswerBytes};
  ERNSTFALL_TRY(ExecResult result, remote->exec(command, deadline, stop));
  if (result.truncated) return fail_at(Errc::protocol, node.name, "its answer is too long");
  if (result.ok()) return trim(result.out).empty() ? Argv() : split(trim(result.out), '\n');
  for (const std::string& secret : node.secrets) result.err = mask_secret(result.err, secret);
  const bool killed = !result.signal.empty() || result.exit_code > kDefectExitCode;
  if (killed || trim(result.err).empty()) return fail(Errc::io, "{}", result.summary());
  return fail(result.exit_code == kDefectExitCode ? Errc::corrupt : Errc::refused, "{}",
              elide(split(trim(result.err), '\n').back(), kMaxReasonBytes));
}

Result<Nanos> as_duration(const Result<Argv>& said) {
  ERNSTFALL_CHECK(said);
  const auto ms = said->empty() ? std::nullopt : parse_number<std::int64_t>(said->back());
  if (!ms) return fail(Errc::protocol, "the node does not say how long it took");
  return std::chrono::milliseconds(*ms);
}

Result<nlohmann::json> as_json(const Result<Argv>& said) {
  ERNSTFALL_CHECK(said);
  if (said->empty()) return nlohmann::json();
  nlohmann::json value = nlohmann::json::parse(join(*said, "\n"), nullptr, false);
  if (value.is_discarded()) return fail(Errc::protocol, "the answer is not JSON");
  return value;
}

}  // namespace ernstfall
