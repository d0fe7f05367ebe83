// predict: bounds from settings, and whether what was measured lies within.
#include "harness/analysis/run/recovery/predict.h"

#include <algorithm>

#include "harness/analysis/run/recovery/settings.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

constexpr double kLeaseRenewMs = 10'000;
constexpr double kKubePeriodMs = 5'000;
constexpr double kHandshakeMs = 10'000;
constexpr double kPromotionTries = 4;
constexpr double kLateTimer = 9.0 / 8;  // how long a Linux kernel wait may take, as a ratio

bool has_suffix_word(std::string_view key, std::string_view word) {
  return key.size() > word.size() && key[key.size() - word.size() - 1] == ' ' &&
         key.substr(key.size() - word.size()) == word;
}

class Predictor {
 public:
  Predictor(const RecoveryInput& input, const RecoverySteps& recovery)
      : input_(input), settings_(input.settings), recovery_(recovery) {}

  std::vector<Prediction> all() {
    if (input_.facts.faults.empty()) return {};
    if (input_.cluster.drbd) {
      notice();
      promotion();
      redundancy();
    }
    if (runs_kubernetes(input_.facts)) kubernetes();
    unit_restart();
    return std::move(predictions_);
  }

 private:
  std::string first_fault() const { return main_fault(input_.facts.faults).fault; }
  bool any_fault(FaultTrait trait) const {
    return std::any_of(input_.facts.faults.begin(), input_.facts.faults.end(),
                       [trait](const FaultFacts& fault) { return fault.traits.has(trait); });
  }
  SettingValue drbd(std::string_view name) const {
    return drbd_setting(settings_, input_.cluster, name);
  }
  // Measured between two steps; nothing when one of them was not seen.
  void measure(Prediction& prediction, const StepType& from, const StepType& to) const {
    const Milestone* begin = recovery_.seen(from);
    const Milestone* end = recovery_.seen(to);
    if (begin == nullptr || end == nullptr) {
      prediction.why = {Msg::pred_not_seen, {inner((begin == nullptr ? from : to).words)}};
      return;
    }
    const auto may_have_caused_it = [&](const FaultFacts& fault) {
      return fault.fault != first_fault() && fault.effect_at && *fault.effect_at > begin->upper &&
             *fault.effect_at < end->upper;
    };
    if (std::ranges::any_of(input_.facts.faults, may_have_caused_it)) {
      prediction.why = Msg::pred_other_fault;
      return;
    }
    prediction.measured_lower_ms = std::max(0.0, to_ms(end->lower - begin->upper));
    prediction.measured_upper_ms = std::max(0.0, to_ms(end->upper - begin->lower));
  }
  void judge(Prediction prediction) {
    using enum Prediction::Verdict;
    if (!prediction.lower_ms)
      prediction.verdict = not_predicted;
    else if (!prediction.measured_upper_ms)
      prediction.verdict = not_measured;
    else if (prediction.upper_ms && *prediction.measured_lower_ms > *prediction.upper_ms)
      prediction.verdict = later;
    else if (*prediction.measured_upper_ms < *prediction.lower_ms)
      prediction.verdict = sooner;
    else
      prediction.verdict = as_predicted;
    if (prediction.verdict == later)
      prediction.finding = {Msg::pred_too_late,
                            {inner(prediction.name), DurationValue{*prediction.measured_lower_ms},
                             DurationValue{*prediction.upper_ms}}};
    if (prediction.verdict == sooner)
      prediction.finding = {Msg::pred_too_soon,
                            {inner(prediction.name), DurationValue{*prediction.measured_upper_ms},
                             DurationValue{*prediction.lower_ms}}};
    predictions_.push_back(std::move(prediction));
  }

  void notice() {
    Prediction prediction;
    prediction.name = Msg::pred_drbd;
    prediction.source = "drbd.conf(5): ping-int, ping-timeout";
    measure(prediction, step::kEffect, step::kDrbd);
    const SettingValue interval = drbd("ping-int");
    const SettingValue timeout = drbd("ping-timeout");
    if (any_fault(FaultTrait::peer_silent)) {
      prediction.lower_ms = timeout.value;
      prediction.upper_ms = silent_peer_noticed_ms(settings_, input_.cluster);
      prediction.formula = "[ping-timeout, 9/8 (2 ping-int + ping-timeout)]";
      prediction.inputs = {interval.input, timeout.input};
      // An overdue write triggers a ping at once.
      if (const SettingValue write = drbd("timeout"); write.value < interval.value) {
        prediction.formula = {Msg::pred_sooner_form,
                              {inner(prediction.formula), "timeout + ping-timeout"}};
        prediction.inputs.push_back(write.input);
      }
    } else if (any_fault(FaultTrait::peer_told)) {
      prediction.lower_ms = 0;
      prediction.upper_ms = kLateTimer * timeout.value;
      prediction.formula = "[0, 9/8 ping-timeout]";
      prediction.inputs = {timeout.input};
    } else {
      prediction.why = {Msg::pred_not_silent, {first_fault()}};
    }
    judge(std::move(prediction));
  }

  void promotion() {
    Prediction prediction;
    prediction.name = Msg::pred_promotes;
    prediction.source = "DRBD 9, drbd_set_role(): four tries";
    const Milestone* promoted = recovery_.seen(step::kPromoted);
    const auto undone = input_.facts.undo_begin_at();
    if (input_.facts.first_operator_step_at()) {
      prediction.why = Msg::pred_operator_asked;
    } else if (promoted != nullptr && undone && promoted->upper > *undone) {
      prediction.why = Msg::pred_nobody_asked;
    } else {
      measure(prediction, step::kDrbd, step::kPromoted);
      const SettingValue commit = drbd("twopc-timeout");
      const SettingValue wait = drbd("auto-promote-timeout");
      const SettingValue ping = drbd("ping-timeout");
      prediction.lower_ms = 0;
      prediction.upper_ms = commit.value + kPromotionTries * (wait.value + ping.value);
      prediction.formula = "[0, twopc-timeout + 4 (auto-promote-timeout + ping-timeout)]";
      prediction.inputs = {commit.input, wait.input, ping.input};
    }
    judge(std::move(prediction));
  }

  void kubernetes() {
    // A cut link leaves the node there, and Kubernetes may lose it all the same.
    if (recovery_.seen(step::kKubernetes) == nullptr &&
        std::all_of(input_.facts.faults.begin(), input_.facts.faults.end(),
                    [](const FaultFacts& fault) { return fault.node_fate == NodeFate::stays; }))
      return;
    const SettingValue grace = node_grace(settings_, input_.facts.versions);
    Prediction notice;
    notice.name = Msg::pred_kubernetes;
    notice.formula = "[grace - 10 s, grace + 5 s]";
    notice.source = "kube-controller-manager(1): node-monitor-grace-period, node-monitor-period";
    notice.lower_ms = std::max(0.0, grace.value - kLeaseRenewMs);
    notice.upper_ms = grace.value + kKubePeriodMs;
    notice.inputs = {grace.input};
    measure(notice, step::kEffect, step::kKubernetes);
    judge(std::move(notice));
    const SettingValue patience = pod_toleration(settings_);
    Prediction evict;
    evict.name = Msg::pred_evicts;
    evict.formula = "[tolerationSeconds, tolerationSeconds + 5 s]";
    evict.source = "kubernetes.io: Taints and Tolerations";
    evict.lower_ms = patience.value;
    evict.upper_ms = patience.value + kKubePeriodMs;
    evict.inputs = {patience.input};
    const Milestone* const evicted = recovery_.seen(step::kEvicted);
    const Milestone* const noticed = recovery_.seen(step::kKubernetes);
    if (evicted != nullptr && evicted->proof.id == Msg::proof_pod_forced)
      evict.why = Msg::pred_pod_forced;
    else if (evicted != nullptr && noticed != nullptr && evicted->upper < noticed->lower)
      evict.why = Msg::pred_pod_earlier;
    else
      measure(evict, step::kKubernetes, step::kEvicted);
    judge(std::move(evict));
  }

  void unit_restart() {
    for (const FaultFacts& fault : input_.facts.faults) {
      if (!fault.traits.has(FaultTrait::unit_killed)) continue;
      const std::string prefix = "unit: " + fault.node + " ";
      const auto value = [&](std::string_view property) -> std::string {
        for (const auto& [key, text] : settings_)
          if (key.rfind(prefix, 0) == 0 && has_suffix_word(key, property)) return text;
        return {};
      };
      Prediction prediction;
      prediction.name = Msg::pred_unit;
      prediction.source = "systemd.service(5): Restart, RestartSec, TimeoutStartSec";
      prediction.formula = "[RestartSec, RestartSec + TimeoutStartSec]";
      measure(prediction, step::kEffect, step::kStarted);
      const std::string restart = value("Restart");
      const auto pause = systemd_span_ms(value("RestartUSec"));
      const auto start = systemd_span_ms(value("TimeoutStartUSec"));
      prediction.inputs.push_back({"Restart", restart, {Msg::pred_systemctl, {fault.node}}});
      if (restart.empty() || !pause) {
        prediction.why = Msg::pred_unit_unrecorded;
      } else if (restart == "no" || restart == "on-success") {
        prediction.why = {Msg::pred_no_restart, {restart}};
      } else {
        prediction.lower_ms = pause;
        if (start) prediction.upper_ms = *pause + *start;
        for (const char* name :
             {"RestartUSec", "TimeoutStartUSec", "StartLimitIntervalUSec", "StartLimitBurst"})
          prediction.inputs.push_back({name, value(name), {Msg::pred_systemctl, {fault.node}}});
      }
      judge(std::move(prediction));
      return;
    }
  }

  // When the peers were Connected again for the last time before redundancy, and the most that was
  // out of sync.
  struct Resync {
    std::optional<RunPart> connected;
    double out_of_sync_kib = 0;
  };
  Resync resync(const Milestone& redundant) const {
    Resync resync;
    const Milestone* effect = recovery_.seen(step::kEffect);
    for (const DrbdNodeTimeline& node : input_.drbd.nodes) {
      const DrbdObservation* before = nullptr;
      for (const DrbdObservation& now : node.stream) {
        if (now.at > redundant.upper) break;
        for (const auto& [name, connection] : now.state.connections) {
          if (before == nullptr || effect == nullptr || now.at < effect->lower) continue;
          const auto old = before->state.connections.find(name);
          if (connection.connection != "Connected" || old == before->state.connections.end() ||
              old->second.connection == "Connected")
            continue;
          if (!resync.connected || now.at > resync.connected->until)
            resync.connected = RunPart{before->at, now.at};
        }
        before = &now;
      }
      for (const auto* list : {&node.stream, &node.polls})
        for (const DrbdObservation& now : *list) {
          if (effect == nullptr || now.at < effect->lower || now.at > redundant.upper) continue;
          for (const auto& [name, connection] : now.state.connections)
            for (const auto& [number, volume] : connection.volumes)
              resync.out_of_sync_kib = std::max(
                  resync.out_of_sync_kib, static_cast<double>(volume.out_of_sync_kib.value_or(0)));
        }
    }
    return resync;
  }

  void redundancy() {
    Prediction prediction;
    prediction.name = Msg::pred_redundancy;
    // A resync has no minimum speed: c-min-rate is not a guarantee.
    const std::string speed(resync_speed_setting(settings_, input_.cluster));
    prediction.formula = "≥ oos / " + speed;
    prediction.source = "drbd.conf(5): c-plan-ahead, c-max-rate, resync-rate, connect-int";
    const Milestone* const effect = recovery_.seen(step::kEffect);
    const std::optional<Milestone> redundant =
        effect == nullptr ? std::nullopt : replicas_whole_again({input_, effect->lower}).milestone;
    const Resync seen_resync = redundant ? resync(*redundant) : Resync{};
    if (!redundant || !seen_resync.connected) {
      const bool is_restored = redundant || recovery_.seen(step::kRedundant) != nullptr;
      prediction.why = is_restored ? Msg::pred_no_reconnect : Msg::pred_no_redundancy;
      return judge(std::move(prediction));
    }
    const SettingValue most = drbd(speed);
    const double kib = seen_resync.out_of_sync_kib;
    prediction.lower_ms = most.value > 0 ? 1000 * kib / most.value : 0;
    prediction.inputs = {
        most.input,
        drbd("c-plan-ahead").input,
        {Msg::pred_out_of_sync,
         {Msg::name_only, {FigureValue{format_bytes(static_cast<std::uint64_t>(kib) * 1024)}}},
         Msg::pred_most_seen}};
    if (kib == 0) {
      const SettingValue again = drbd("connect-int");
      prediction.formula = "[0, 8/7 connect-int + 10 s]";
      prediction.upper_ms = again.value * 8 / 7 + kHandshakeMs;
      prediction.inputs.push_back(again.input);
    }
    prediction.measured_lower_ms =
        std::max(0.0, to_ms(redundant->lower - seen_resync.connected->until));
    prediction.measured_upper_ms = to_ms(redundant->upper - seen_resync.connected->from);
    judge(std::move(prediction));
  }

  const RecoveryInput& input_;
  const Environment& settings_;
  const RecoverySteps& recovery_;
  std::vector<Prediction> predictions_;
};

}  // namespace

double silent_peer_noticed_ms(const Environment& settings, const Cluster& cluster) {
  return kLateTimer * (2 * drbd_setting(settings, cluster, "ping-int").value +
                       drbd_setting(settings, cluster, "ping-timeout").value);
}

double timer_scatter_ms(const RunReport& report) {
  // An outage that only the test ended has waited for no timer.
  if (report.rto.ended_by_test_ms) return 0;
  double scatter_ms = 0;
  for (const Prediction& prediction : report.predictions) {
    // DRBD's whole wait counts, because uploads may go on into the page cache for any part of it.
    if (prediction.name.id == Msg::pred_drbd) scatter_ms += prediction.upper_ms.value_or(0);
    // An eviction waits for the node's lease, and for two rounds of the controller.
    if (prediction.name.id == Msg::pred_evicts && prediction.measured_upper_ms)
      scatter_ms += kLeaseRenewMs + 2 * kKubePeriodMs;
  }
  return scatter_ms;
}

std::vector<Prediction> predict(const RecoveryInput& input, const RecoverySteps& recovery) {
  return Predictor(input, recovery).all();
}

}  // namespace ernstfall
