// node_call: calls a function of one of the rehearsal's scripts on a node.
#pragma once

#include <functional>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

inline constexpr std::size_t kMaxReasonBytes = 400;

// Returns the lines that it printed. Errc::corrupt: it found a defect, which would fail a real
// failover too. Any other error leaves that open. The arguments may hold secrets.
using NodeCall = std::function<Result<Argv>(std::string_view script, const Argv& call)>;

// Its last line, in milliseconds.
Result<Nanos> as_duration(const Result<Argv>& said);
// Null if it printed nothing.
Result<nlohmann::json> as_json(const Result<Argv>& said);

// How service.sh asks for a file of this run.
struct ServedFiles {
  std::string host;
  std::string login;
  std::string folder;  // ends with "/"

  std::string home() const { return folder.substr(0, folder.rfind('/', folder.size() - 2)); }
};

struct CalledNode {
  std::string name;
  std::string token;  // of the fault
  Argv secrets = {};  // masked in errors
};
// What a NodeCall does in a run.
Result<Argv> call_node(const NodeSet& nodes, const CalledNode& node, std::string_view script,
                       const Argv& call, Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
