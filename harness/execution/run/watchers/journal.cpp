// journal: one stream per node, filtered here: a filter there would cost the node more.
#include "harness/execution/run/watchers/journal.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>

#include "harness/execution/run/watchers/follow.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxLines = 5000;  // per node and run
constexpr std::size_t kMaxMessage = 300;
constexpr std::size_t kReplayed = 400;  // lines of this boot after a lost stream

bool contains_any(const std::string& text, std::span<const std::string_view> words) {
  return std::any_of(words.begin(), words.end(),
                     [&](std::string_view word) { return text.find(word) != std::string::npos; });
}

// Selects lines about a recovery; the rest stays on the node.
bool tells(const std::string& message, const std::string& unit, bool kernel) {
  static constexpr std::array<std::string_view, 6> kKernel{
      "drbd", "EXT4-fs", "XFS", "BTRFS", "Aborting journal", "Out of memory"};
  static constexpr std::array<std::string_view, 6> kPods{"NodeNotReady",         "NodeReady",
                                                         "TaintManager",         "taint-eviction",
                                                         "Observed pod startup", "is not ready"};
  if (kernel) return contains_any(message, kKernel);
  if (unit.empty()) return contains_any(message, kPods);
  return !starts_with_any(unit, {"ernstfall-", "user@", "session-", "run-", "user-"}) &&
         (unit.ends_with(".service") || unit.ends_with(".mount"));
}

// Its boot, and the time since then. Empty if the node does not say.
std::map<std::string, std::int64_t> last_journal_line(const NodeSet& nodes, const std::string& node,
                                                      const std::stop_token& stop) {
  Remote* remote = nodes.remote(node);
  if (remote == nullptr) return {};
  const auto said = ask_patiently(
      *remote, {"journalctl", "-q", "-b", "-n", "1", "-o", "json", "--output-fields=_BOOT_ID"},
      nodes.cluster().scaled(std::chrono::seconds(10)), stop);
  const json entry = json::parse(said.value_or(""), nullptr, false);
  const auto at = parse_number<std::int64_t>(json_text_at(entry, {"__MONOTONIC_TIMESTAMP"}));
  if (!at) return {};
  return {{json_text_at(entry, {"_BOOT_ID"}), *at}};
}

// One node's journal, over all its streams.
struct JournalReader {
  // Time of the last line per boot, to skip lines replayed after a lost stream.
  std::map<std::string, std::int64_t> heard;
  std::map<std::string, std::int64_t> before;  // as it was when this stream began
  std::size_t lines = 0;

  // `line` is of `journalctl -o json`. None: it is known, or not about a unit, a mount, DRBD or a pod.
  std::optional<Event> take(const std::string& line) {
    const json entry = json::parse(line, nullptr, false);
    const auto realtime = parse_number<std::int64_t>(json_text_at(entry, {"__REALTIME_TIMESTAMP"}));
    const auto monotonic =
        parse_number<std::int64_t>(json_text_at(entry, {"__MONOTONIC_TIMESTAMP"}));
    const std::string boot = json_text_at(entry, {"_BOOT_ID"});
    const std::string message = json_text_at(entry, {"MESSAGE"});
    const std::string unit = json_text_at(entry, {"UNIT"});
    const bool kernel = json_text_at(entry, {"_TRANSPORT"}) == "kernel";
    if (!realtime || !monotonic || !tells(message, unit, kernel)) return std::nullopt;
    if (before.contains(boot) && *monotonic <= before[boot]) return std::nullopt;
    heard[boot] = *monotonic;
    ++lines;
    return Event{0, 0, std::string(kinds::kJournalLine),
                 dump_json({{"realtime_us", *realtime},
                            {"monotonic_us", *monotonic},
                            {"boot", boot},
                            {"id", json_text_at(entry, {"MESSAGE_ID"})},
                            {"unit", unit},
                            {"kernel", kernel},
                            {"message", elide(message, kMaxMessage)}})};
  }
};

}  // namespace

std::vector<std::string> journal_nodes(const Cluster& cluster, const Scenario& scenario) {
  std::set<std::string> wanted;
  // Targets that only the running cluster can resolve are already included.
  const auto add = [&](const std::string& on) {
    if (const auto names = resolve_targets(on, cluster))
      wanted.insert(names->begin(), names->end());
  };
  if (cluster.drbd) wanted.insert(cluster.drbd->nodes.begin(), cluster.drbd->nodes.end());
  if (scenario.attended)
    for (const OperatorStep& step : scenario.attended->steps) add(step.on);
  for (const FaultStep& fault : scenario.faults) add(fault.on);
  std::vector<std::string> names;
  for (const Node& node : cluster.nodes)
    if (!node.is_in_docker() &&
        (wanted.contains(node.name) || node.has_role("service") || node.has_role("control")))
      names.push_back(node.name);
  return names;
}

Argv journal_command(bool kubernetes, bool again) {
  Argv argv{
      "nice", "-n", "19",   "journalctl", "-q",
      "-f",   "-o", "json", "--no-pager", "--output-fields=MESSAGE,MESSAGE_ID,UNIT,_TRANSPORT"};
  if (again)
    argv.insert(argv.end(), {"-b", "-n", std::to_string(kReplayed)});
  else
    argv.insert(argv.end(), {"-n", "0"});
  argv.insert(argv.end(), {"SYSLOG_IDENTIFIER=systemd", "+", "_TRANSPORT=kernel"});
  if (kubernetes)
    for (const char* unit :
         {"k3s", "k3s-agent", "rke2-server", "rke2-agent", "k0scontroller", "k0sworker", "kubelet"})
      argv.insert(argv.end(), {"+", fmt::format("_SYSTEMD_UNIT={}.service", unit)});
  return argv;
}

Status watch_journal(Threads& threads, const NodeSet& nodes, HistoryWriter& history,
                     const std::string& node, bool kubernetes, const std::stop_token& stop) {
  const auto read = std::make_shared<JournalReader>();
  // A replay must not bring mounts and starts from before the run, which would look like a recovery.
  read->heard = last_journal_line(nodes, node, stop);
  Followed journal{.opened = kinds::kJournalOpen, .closed = kinds::kJournalClosed};
  journal.command = [read, kubernetes](bool again) {
    read->before = read->heard;
    return RemoteCommand{.argv = journal_command(kubernetes, again)};
  };
  journal.take = std::bind_front(&JournalReader::take, read);
  journal.enough = [read] {
    return read->lines < kMaxLines ? std::string() : "more lines than are kept of one node";
  };
  return follow(threads, nodes, history, {0, "journal@" + node, "node.journal", node}, journal);
}

}  // namespace ernstfall
