// kinds: the kinds of events, and what their text holds. JSON objects unless said otherwise.
// The sentences of faults, baseline and abort come with their message id: harness/lang/stored.h.
#pragma once

#include <string_view>

namespace ernstfall::kinds {

// source "run"
inline constexpr std::string_view kPhase = "run.phase";  // {"phase":"baseline"}
// {"fault":..,"node":..,"index":0,"intended": in words,"node_fate": node_fate_name(),
// "traits": FaultTraits::names()}
inline constexpr std::string_view kFaultIntended = "fault.intended";
// Command returned; same fields, and "step": which targets begin together, "begun_from_ns" and
// "begun_until_ns": between when its effect began, "begun_by": "node" (by its clock) or "harness".
// "begun_node_ns": what the node's clock said then, since 1970; not there when it did not say
inline constexpr std::string_view kFaultApplied = "fault.applied";
inline constexpr std::string_view kFaultConfirmed =
    "fault.confirmed";  // + "by": how it was observed,
                        //   "effect_from_ns": earliest time of effect
inline constexpr std::string_view kFaultNotConfirmed = "fault.not-confirmed";  // + "why"
inline constexpr std::string_view kFaultSkipped = "fault.skipped";  // not made at all: + "why"
// Over before its time, and not because something went wrong: {"why":..}; of one target: + its
// fields
inline constexpr std::string_view kHoldEnded = "fault.hold-ended";
inline constexpr std::string_view kFaultUndoBegin =
    "fault.undo-begin";  // undo command is about to be sent
inline constexpr std::string_view kFaultUndone = "fault.undone";  // undo observed to work, + "by"
inline constexpr std::string_view kFaultDirty = "fault.dirty";    // + "why": undo not proven
inline constexpr std::string_view kOperatorStep =
    "operator.step";  // {"step":..,"node":..,"state":"begin|done|failed","detail":..}
inline constexpr std::string_view kOperatorRestore =
    "operator.restore";  // same fields, for restore steps
// The node said what its clock says. {"node":..,"asked_ns","answered_ns": on the axis,"node_ns":
// since 1970 by the node's clock,"why": what it was asked for}
inline constexpr std::string_view kClockAnswer = "clock.answer";
inline constexpr std::string_view kClockSilent =
    "clock.silent";  // it was asked and did not: {"node":..,"asked_ns","why"}
// Of older runs, which asked at begin and end only.
inline constexpr std::string_view kClockOffset =
    "clock.offset";  // {"node":..,"offset_ns":node minus wall,"uncertainty_ns":..}
// A node that did not answer: whether its power control says that it has power.
// {"node":..,"on":bool,"asked_ns"}
inline constexpr std::string_view kPowerSeen = "power.seen";
inline constexpr std::string_view kBaseline =
    "run.baseline";  // {"ok":true|false,"why":..,"since_ns":..}
inline constexpr std::string_view kRedundancy =
    "run.redundancy-restored";  // {} observed by the runner
// A difference to the state before the run that did not go away: {"node","section","was","is"}; see
// harness/run/residue.h
inline constexpr std::string_view kResidue = "run.residue";
// Its section for volumes that take no writes; "is" says which, and why.
inline constexpr std::string_view kRefusedWrites = "refused-writes";
// There is nothing left to watch, and the probes are stopped for that; what follows is cleaning up.
inline constexpr std::string_view kWatchEnded = "run.watch-ended";  // {}
// The stop condition "metric": {"known":true|false,"why":..}; said when it changes
inline constexpr std::string_view kMetric = "run.metric";
// How many alarms there are: {"alarms":..,"since_ns": asked when somebody said so last before} or
// {"why": nobody says}; said when it changes, and at the end
inline constexpr std::string_view kAlarms = "run.alarms";
inline constexpr std::string_view kAborted = "run.aborted";    // {"why":..}
inline constexpr std::string_view kVersions = "run.versions";  // {"drbd@prod":"8.4.11",...}
// What a recovery's length follows from, read before the fault:
// {"unit: prod apache2.service RestartUSec":"100ms","kubernetes: load
// node-monitor-grace-period":"40s"}
inline constexpr std::string_view kSettings = "run.settings";
// How often the service is asked, fitted to it before the baseline: {"carries": "all", "less" than
// the wanted rates or "unknown","rates": [{"source","rate_hz","wanted_hz": written or default,
// "fixed": it is written}],"limit": what was seen beyond it; not with "all": {"source","trouble":
// "late" with "took_ns" and "alone_ns", or "failing" with "said"}}
inline constexpr std::string_view kRates = "run.rates";
// {"node","step","verdict","what"}; "took_ns" of mount and service, "paused" of the copy, and
// "wanted": false for a step that the owner left out
inline constexpr std::string_view kRehearsalStep = "rehearsal.step";
inline constexpr std::string_view kRehearsalCost = "rehearsal.cost";  // {"node","resync_bytes"}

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
// A writer is at work: {"node","device","stretch","first","blocks"}: blocks `first` to
// `first`+`blocks`-1 go into the stretch's file, one after the other
inline constexpr std::string_view kCanaryBegin = "canary.begin";
inline constexpr std::string_view kCanaryEnd = "canary.end";  // {"node","stretch","why"}
// A stretch's file was read where the volume was mounted: {"node","stretch","first","blocks",
// "asked_ns": no block acknowledged later is judged by it,"how":"direct"|"cached"|"absent",
// "runs":[["whole"|"empty"|"torn"|"wrong"|"gone",from,to],...],"complete": the runs are all,
// "round": which look at the volume it belongs to,"saw": what wrong blocks hold}
inline constexpr std::string_view kCanaryAudit = "canary.audit";
inline constexpr std::string_view kCanaryUnread = "canary.unread";  // {"why"}

// source "journal@NODE": what systemd and the kernel say about units, mounts and DRBD
inline constexpr std::string_view kJournalOpen = "journal.open";  // {}
// {"realtime_us","monotonic_us": by the node's clocks,"boot":..,"id": systemd's message id or "",
// "unit":.. or "","kernel":bool,"message":..}
inline constexpr std::string_view kJournalLine = "journal.line";
inline constexpr std::string_view kJournalClosed = "journal.closed";  // {"why":..}

// sources "k8s.nodes" and "k8s.pods": what the API server says, from when on it was heard and until
// when. A change of an object that is none of these members is not recorded.
inline constexpr std::string_view kKubernetesOpen = "k8s.open";      // {}: all there are come first
inline constexpr std::string_view kKubernetesClosed = "k8s.closed";  // {"why":..}
// {"node": of the cluster file where it is one,"ready":"True|False|Unknown","cordoned":bool,
// "taints":[..],"since": ready is so,"gone": the API has it no more,"again": it is told anew}
inline constexpr std::string_view kKubernetesNode = "k8s.node";
// {"pod":"namespace/name","uid","node","phase","ready":bool,"leaving": it was told to end,"gone":
// the API has it no more,"service": it is one of the service's}
inline constexpr std::string_view kKubernetesPod = "k8s.pod";

// source "k8s.containers@NODE": what runs there, as its processes say and not the API.
inline constexpr std::string_view kContainersOpen = "containers.open";      // {}
inline constexpr std::string_view kContainersClosed = "containers.closed";  // {"why":..}
// {"is":"running|ended","pod_uid","container","node_ns": the node's clock, since 1970}
inline constexpr std::string_view kContainer = "containers.change";
// Nothing else has changed until now: {"node_ns"}
inline constexpr std::string_view kContainersSame = "containers.same";

}  // namespace ernstfall::kinds
