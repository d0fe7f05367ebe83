// audit_evidence: reads an answer, counts refusals, and computes how likely so many are by chance.
#include "harness/execution/load/audit_evidence.h"

#include <cmath>

namespace ernstfall {
namespace {

// Of an audit in which a good file is called unreadable by chance.
constexpr double kMaxRisk = 1e-3;

}  // namespace

AuditAnswer audit_answer(const HttpResponse& response, std::string_view expected_body) {
  if (!response.completed()) return AuditAnswer::away;
  switch (response.status) {
    case 200:
      return response.body == expected_body ? AuditAnswer::found : AuditAnswer::wrong;
    case 404:
    case 410:
      return AuditAnswer::lost;
    case 425:
      return AuditAnswer::processing;
    case 502:
    case 503:
    case 504:
      return AuditAnswer::away;  // the ingress speaks, not the service
    default:
      // 401 with good credentials is what a service says that is still booting.
      return response.status >= 500 ? AuditAnswer::broken : AuditAnswer::away;
  }
}

void AuditEvidence::refused(std::size_t file) {
  if (refused_[file]) return;
  refused_[file] = true;
  open_.push_back(file);
}

void AuditEvidence::control_answered(bool is_read) {
  for (const std::size_t file : open_) {
    refused_[file] = false;
    if (is_read && last_control_read_) ++against_[file];
  }
  open_.clear();
  last_control_read_ = is_read;
  ++(is_read ? controls_read_ : controls_refused_);
}

// The service is taken to refuse any file as often as it refused the control, with one refusal more
// than was seen: a short row of good answers proves little. A good file has n refusals in a row
// with the probability (that share)^n, and every file is a chance to be wrong.
bool AuditEvidence::is_enough_against(std::size_t file) const {
  const double share = (controls_refused_ + 1.0) / (controls_refused_ + controls_read_ + 2.0);
  const double risk = static_cast<double>(against_.size()) * std::pow(share, against_[file]);
  return against_[file] >= kMinRefusals && risk <= kMaxRisk;
}

}  // namespace ernstfall
