// audit_evidence: tells a service that is away from a file that it cannot give. Pure: no I/O, no
// clock.
//
// An ingress answers 502 for both, and a service that fails at one file ends the connection as one
// that is stopped does. So another file that can be read, the control, is asked between them:
//
//   control read - file refused - control read      counts against the file, once
//   control read - file refused - control refused   the service went away: says nothing
#pragma once

#include <cstddef>
#include <vector>

#include "harness/foundation/http/engine.h"

namespace ernstfall {

enum class AuditAnswer { found, lost, wrong, processing, broken, away };
AuditAnswer audit_answer(const HttpResponse& response, std::string_view expected_body);

class AuditEvidence {
 public:
  static constexpr int kMinRefusals = 3;

  explicit AuditEvidence(std::size_t files) : against_(files), refused_(files) {}

  // An answer that the service may also give, or not give, when it is away.
  void refused(std::size_t file);
  void control_answered(bool is_read);

  // Refusals since the control was last asked.
  std::size_t open_refusals() const { return open_.size(); }
  int against(std::size_t file) const { return against_[file]; }
  // So often that it is not chance: a service that fails now and then refuses good files, too.
  bool is_enough_against(std::size_t file) const;

 private:
  std::vector<int> against_;
  std::vector<bool> refused_;  // is in open_
  std::vector<std::size_t> open_;
  bool last_control_read_ = false;
  int controls_read_ = 0;
  int controls_refused_ = 0;
};

}  // namespace ernstfall
