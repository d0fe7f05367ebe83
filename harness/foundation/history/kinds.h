// kinds: the kinds of events, and what their text holds. JSON objects unless noted. Fault, baseline
// and abort messages come with their message id: harness/foundation/lang/stored.h.
#pragma once

#include <string_view>

namespace ernstfall::kinds {

// source "run"
inline constexpr std::string_view kPhase = "run.phase";  // {"phase":"baseline"}
// {"fault":..,"node":..,"index":0,"intended": in words,"node_fate": a NodeFate,
// "traits": FaultTraits::names()}
inline constexpr std::string_view kFaultIntended = "fault.intended";
// Command returned; same fields, and "step": which targets begin together, "begun_from_ns" and
// "begun_until_ns": bounds on the effect's start, "begun_by": "node" (by its clock) or "harness".
// "begun_node_ns": the node's clock then, since 1970; absent if not reported
inline constexpr std::string_view kFaultApplied = "fault.applied";
inline constexpr std::string_view kFaultConfirmed =
    "fault.confirmed";  // + "by": how it was observed,
                        //   "effect_from_ns": earliest time of effect
inline constexpr std::string_view kFaultNotConfirmed = "fault.not-confirmed";  // + "why"
inline constexpr std::string_view kFaultSkipped = "fault.skipped";  // never injected: + "why"
// Ended early without an error: {"why":..}; for a single target: + its fields
inline constexpr std::string_view kHoldEnded = "fault.hold-ended";
inline constexpr std::string_view kFaultUndoBegin =
    "fault.undo-begin";  // undo command is about to be sent
inline constexpr std::string_view kFaultUndone = "fault.undone";  // undo observed to work, + "by"
inline constexpr std::string_view kFaultDirty = "fault.dirty";    // + "why": undo not proven
inline constexpr std::string_view kOperatorStep =
    "operator.step";  // {"step":..,"node":..,"state":"begin|done|failed","detail":..}
inline constexpr std::string_view kOperatorRestore =
    "operator.restore";  // same fields, for restore steps
inline constexpr std::string_view kOperatorRepair = "operator.repair";  // and for repair steps
// A node's clock reading. {"node":..,"asked_ns","answered_ns": on the axis,"node_ns": since 1970 by
// the node's clock,"why": reason for the query}
inline constexpr std::string_view kClockAnswer = "clock.answer";
inline constexpr std::string_view kClockSilent =
    "clock.silent";  // no reply to the query: {"node":..,"asked_ns","why"}
// Older runs, which sampled at start and end only.
inline constexpr std::string_view kClockOffset =
    "clock.offset";  // {"node":..,"offset_ns":node minus wall,"uncertainty_ns":..}
// An unresponsive node's power state, from its power control. {"node":..,"on":bool,"asked_ns"}
inline constexpr std::string_view kPowerSeen = "power.seen";
inline constexpr std::string_view kBaseline =
    "run.baseline";  // {"ok":true|false,"why":..,"since_ns":..}
inline constexpr std::string_view kRedundancy =
    "run.redundancy-restored";  // {} observed by the runner
// A lasting difference from the state before the run: {"node","section","was","is"}; see
// harness/execution/run/state/residue.h
inline constexpr std::string_view kResidue = "run.residue";
// Its section for unwritable volumes; "is" says which, and why.
inline constexpr std::string_view kRefusedWrites = "refused-writes";
// The same fields, for a change that the run cannot have caused.
inline constexpr std::string_view kNote = "run.note";
// The service failed here, with this status or with 0 for no answer, and served a node. {"status"}
inline constexpr std::string_view kTurnedAway = "run.turned-away";
inline constexpr std::string_view kEmergency = "run.emergency";  // users are not served: {"why":..}
inline constexpr std::string_view kResync =
    "run.resync";  // as far as it was seen: {"bytes","took_ns"}
inline constexpr std::string_view kPrice = "run.price";  // see price_to_json()
// Only with expect.survives: {"expected": the cluster has to survive the fault,"means": by what}
inline constexpr std::string_view kSurvival = "run.survival";
inline constexpr std::string_view kProduct = "run.product";  // from status.php: {"name","version"}
// The run's files were kept, because some are broken: {"folder": among the user's files}
inline constexpr std::string_view kEvidenceKept = "run.evidence-kept";
// Nothing is left to watch, so the probes are stopped; only cleanup follows.
inline constexpr std::string_view kWatchEnded = "run.watch-ended";  // {}
// The stop condition "metric": {"known":true|false,"why":..}; recorded on change
inline constexpr std::string_view kMetric = "run.metric";
// The alarm count: {"alarms":..,"since_ns": when the previous answered query was sent} or {"why":
// why there is no answer}; recorded on change and at the end
inline constexpr std::string_view kAlarms = "run.alarms";
inline constexpr std::string_view kAborted = "run.aborted";    // {"why":..}
inline constexpr std::string_view kVersions = "run.versions";  // {"drbd@prod":"8.4.11",...}
// Settings that determine recovery time, read before the fault: {"unit: prod apache2.service
// RestartUSec":"100ms","kubernetes: load node-monitor-grace-period":"40s"}
inline constexpr std::string_view kSettings = "run.settings";
// The user's path before the fault: {"hops": [Hop],"failover": see PodFailover}
inline constexpr std::string_view kPath = "run.path";
inline constexpr std::string_view kRates = "run.rates";  // see rates.h
// A sweep or a `for_each` begins: {"steps": how many,"timeouts": [{"name","ms"}]}
inline constexpr std::string_view kSeries = "run.series";
// Before each of its steps: {"step": as in kFaultApplied}, with "length_ns" or "unit"
inline constexpr std::string_view kSeriesStep = "run.series-step";
inline constexpr std::string_view kSeriesEnded = "run.series-ended";  // with trouble: {"why":..}
// Each node's boot id, where a run watches for resets: {"prod":".."}; a silent node is missing
inline constexpr std::string_view kBoots = "run.boots";
// Users are held back, and what they stored is on disk: {"took_ns"}
inline constexpr std::string_view kProtected = "run.protected";
// Without that, the fault would have discarded the node's unflushed writes: {"node"}
inline constexpr std::string_view kDiscarded = "run.discarded";
// One power cut on a copy: {"node","cluster_state","earlier": a CutTally of runs on that state} with
// one of {"why": it is unknown}, {"no_start": why; it did start on a flushed copy}, or
// {"from_ns","cut_ns": the writes acknowledged between these were read,"bad": [[source,seq,LedgerStep
// or null if unread]] for those not found,"takes_uploads"}
inline constexpr std::string_view kCutOnCopy = "run.cut-on-copy";
// A node went down that the scenario had not asked for, between "after_ns" and now, for real or by an
// overdue order: {"node","after_ns","what"}
inline constexpr std::string_view kNodeLost = "run.node-lost";
// Real files that a fault may have damaged: {"count","first": [path],"problem": why some are missing}
inline constexpr std::string_view kFilesAtRisk = "run.files-at-risk";
// {"node","step","verdict","what"}; "took_ns" of mount and service, "paused" of the copy, the
// coverage of the blocks, and "wanted": false for a step that the owner left out
inline constexpr std::string_view kRehearsalStep = "rehearsal.step";
inline constexpr std::string_view kRehearsalCost = "rehearsal.cost";  // {"node","resync_bytes"}

// One upload: {"kind": a FileKind,"end": one of the next four,"why"}, with "stored_ns" and
// "copied_ns" since its start, as far as it came
inline constexpr std::string_view kHouseholdUpload = "household.upload";
inline constexpr std::string_view kUploadCopied = "copied";
inline constexpr std::string_view kUploadFailed = "failed";
inline constexpr std::string_view kUploadLate = "late";
inline constexpr std::string_view kUploadUnknown = "unknown";
// {"uploads": false for downloads,"server","clients","bytes","took_ns","nodes": [{"node",
// "processor_percent","memory_percent","disk_percent","link_percent","in_bits_per_s","out_bits_per_s"}]}.
// The last step of a ramp has an "end", one of the next four, and maybe "why".
inline constexpr std::string_view kCapacityStep = "capacity.step";
inline constexpr std::string_view kRampFellBehind = "fell-behind";
inline constexpr std::string_view kRampFailed = "failed";
inline constexpr std::string_view kRampKeptUp = "kept-up";
inline constexpr std::string_view kRampUnknown = "unknown";

// source "drbd.state@NODE"; text is drbdsetup's own line for kDrbdLine
inline constexpr std::string_view kDrbdStreamOpen = "drbd.stream-open";  // {"utils":..,"kernel":..}
inline constexpr std::string_view kDrbdLine = "drbd.line";               // raw events2 line
inline constexpr std::string_view kDrbdPoll =
    "drbd.poll";  // raw `events2 --now --statistics` dump, newlines kept
inline constexpr std::string_view kDrbdStreamClosed = "drbd.stream-closed";  // {"why":..}
// The poll shows a state that the stream did not deliver: the stream is deaf since the last line
// that the poll confirmed.
inline constexpr std::string_view kDrbdStreamStalled =
    "drbd.stream-stalled";  // {"since_ns":..,"why":..}

// Kind of the source of an overwritten file. Its ledger records have the version as `seq`; `found`
// is a read that returned that version, and that began after the source's previous record.
inline constexpr std::string_view kVersionsSource = "ledger.versions";

// Kind of the source of a block canary; its acknowledgements are ledger records: `code` is how long
// the write took in us (by the node's monotonic clock), `detail` when it was issued (us since 1970,
// its wall clock).
inline constexpr std::string_view kCanarySource = "canary.block";
// Whether the ledger records of such a source count as users' acknowledged and lost writes.
constexpr bool counts_as_writes(std::string_view source_kind) {
  return source_kind != kCanarySource && source_kind != kVersionsSource;
}
// A writer is running: {"node","device","stretch","first","blocks"}: blocks `first` to
// `first`+`blocks`-1 go into the stretch's file, one after the other
inline constexpr std::string_view kCanaryBegin = "canary.begin";
inline constexpr std::string_view kCanaryEnd = "canary.end";  // {"node","stretch","why"}
// A stretch's file was read where the volume was mounted: {"node","stretch","first","blocks",
// "asked_ns": no block acknowledged later is judged by it,"how":"direct"|"cached"|"absent",
// "runs":[["whole"|"empty"|"torn"|"wrong"|"gone",from,to],...],"complete": no run is omitted,
// "round": which read of the volume it belongs to,"saw": what wrong blocks hold}
inline constexpr std::string_view kCanaryAudit = "canary.audit";
inline constexpr std::string_view kCanaryUnread = "canary.unread";  // {"why"}

// source "journal@NODE": what systemd and the kernel say about units, mounts and DRBD
inline constexpr std::string_view kJournalOpen = "journal.open";  // {}
// {"realtime_us","monotonic_us": by the node's clocks,"boot":..,"id": systemd's message id or "",
// "unit":.. or "","kernel":bool,"message":..}
inline constexpr std::string_view kJournalLine = "journal.line";
inline constexpr std::string_view kJournalClosed = "journal.closed";  // {"why":..}

// sources "k8s.nodes" and "k8s.pods": the API server's view, and when its stream was open. Changes
// to fields other than these are not recorded.
inline constexpr std::string_view kKubernetesOpen = "k8s.open";      // {}: a full list comes first
inline constexpr std::string_view kKubernetesClosed = "k8s.closed";  // {"why":..}
// {"node": its name in the cluster file, if any,"ready":"True|False|Unknown","cordoned":bool,
// "taints":[..],"since": when ready changed,"gone": removed from the API,"again": relisted}
inline constexpr std::string_view kKubernetesNode = "k8s.node";
// {"pod":"namespace/name","uid","node","phase","ready":bool,"leaving": terminating,"gone": removed
// from the API,"service": belongs to the service,"owner":"deployment/cloud"}, and "reason" and
// "message" while it cannot start
inline constexpr std::string_view kKubernetesPod = "k8s.pod";
// source "k8s.events": {"uid","reason","message"} of a pod that cannot start; with "owner" and
// "namespace" if it could not even be created
inline constexpr std::string_view kKubernetesWarning = "k8s.warning";

// source "k8s.containers@NODE": what runs there, from its processes, not the API.
inline constexpr std::string_view kContainersOpen = "containers.open";      // {}
inline constexpr std::string_view kContainersClosed = "containers.closed";  // {"why":..}
// {"is":"running|ended","pod_uid","container","node_ns": the node's clock, since 1970}
inline constexpr std::string_view kContainer = "containers.change";
// Nothing else has changed until now: {"node_ns"}
inline constexpr std::string_view kContainersSame = "containers.same";

// source "service.mounts@NODE": whether the service's mounts lie on DRBD.
inline constexpr std::string_view kMountsSource = "service.mounts";
inline constexpr std::string_view kMountsOpen = "mounts.open";      // {}
inline constexpr std::string_view kMountsClosed = "mounts.closed";  // {"why":..}
// One look; the last has the source "run". A pod's name is its UID, and it may be another's pod:
// {"node","off":[{"kind":"pod|container|unit","name","process","place","device","volume"}]}
inline constexpr std::string_view kMounts = "mounts.seen";

}  // namespace ernstfall::kinds
