// verdict: what a check, or a part of one, says about a run, and why.
#pragma once

#include <string>
#include <vector>

#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

// Merged by severity: fail > unknown > pass. Missing data is unknown, never pass.
enum class Verdict { pass, unknown, fail };
NameTable<Verdict> enum_names(Verdict);
constexpr Verdict merge(Verdict a, Verdict b) {
  return a > b ? a : b;
}
constexpr ExitCode exit_code_for(Verdict verdict) {
  return verdict == Verdict::pass   ? ExitCode::pass
         : verdict == Verdict::fail ? ExitCode::violated
                                    : ExitCode::inconclusive;
}

struct Evidence {
  TimeNs at = 0;
  Text source;  // history source name, or other origin
  Text text;
};

struct CheckResult {
  std::string name = {};
  Verdict verdict = Verdict::unknown;
  Text message = {};                    // one sentence with the numbers
  std::vector<Evidence> evidence = {};  // at most kMaxEvidence, the most telling first
  static constexpr std::size_t kMaxEvidence = 20;

  void add(const CheckResult& part);            // the worse verdict counts, and both are told
  void worsen(Verdict worse, const Text& why);  // only the first of the worst is told
};
CheckResult pass_because(Text message, std::vector<Evidence> evidence = {});
CheckResult fail_because(Text message, std::vector<Evidence> evidence = {});
CheckResult unknown_because(Text message, std::vector<Evidence> evidence = {});

}  // namespace ernstfall
