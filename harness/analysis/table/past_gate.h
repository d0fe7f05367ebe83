// past_gate: what an earlier `gate` has answered, from its gate.json.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/analysis/verdict/check.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

struct PastGate {
  std::string folder;
  std::string ended_utc;
  Verdict outcome = Verdict::unknown;
  // Runs by the names of their folders: those that it found worse than before, and those that it
  // let pass.
  std::vector<std::string> worse_runs = {};
  std::vector<std::string> passed_runs = {};
};

inline constexpr std::array<Named<Verdict>, 3> kGateVerdicts{{
    {Verdict::pass, "open", Msg::gate_open},
    {Verdict::fail, "shut", Msg::gate_shut},
    {Verdict::unknown, "unknown", Msg::cmp_unknown},
}};
inline constexpr std::string_view kGateFolderEnding = "-gate";

// The oldest first. One that cannot be read is left out.
std::vector<PastGate> read_past_gates(const std::filesystem::path& runs,
                                      const std::string& cluster);

}  // namespace ernstfall
