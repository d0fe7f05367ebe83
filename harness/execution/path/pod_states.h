// pod_states: folds a history's events into the state of each pod, for a run and for its report.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

struct PodState {
  std::string name;  // "namespace/name"
  std::string owner;
  std::string node;
  bool is_service = false;
  bool is_ready = false;
  bool is_pending = false;
  bool has_ended = false;  // or was told to
  std::string reason;      // why it cannot start: "FailedMount"
  std::string message;
  bool reason_is_warning = false;  // the pod's own status does not show it
  TimeNs since = 0;                // on this node, or without one

  bool belongs_to(const Hop& hop) const;
  bool is_waiting() const { return !name.empty() && !is_ready && !has_ended; }
  bool lacks_image() const { return reason.find("Image") != std::string::npos; }
  // Waiting alone does not cure its reason.
  bool is_stuck() const;
  Text reason_text() const;  // with its message; empty if there is none
};

class PodStates {
 public:
  // The uid of the pod that the event is about; empty for other events.
  std::string take(const Event& event);
  const std::map<std::string, PodState>& by_uid() const { return pods_; }

 private:
  std::map<std::string, PodState> pods_;
};

}  // namespace ernstfall
