#!/bin/sh
# state: a node's state, section by section. $1 replicas, writes, health, fingerprint or proof (cluster_state.h); $2 the
# resource of DRBD, empty where the node runs none; $3 seconds for a write; $4 and $5 the service's units and containers.
# It starts as few programs as it can, and leaves sorting and choosing to us: it runs beside the service, also on a node
# that is slow or recovering.
. ../../../foundation/node_scripts/sections.sh
. ../../../foundation/node_scripts/net_lists.sh
. ../../../foundation/node_scripts/volume.sh
. ../../faults/docker/boot_id.sh
. ../../../foundation/node_scripts/secret.sh
. ../../../foundation/node_scripts/present.sh
. ../../facts/inventory.sh

# The service goes first: to look at a slow node must not be what slows it. Not last: where a processor never rests, the
# last get a hundredth of it, and we no answer.
export LC_ALL=C
renice -n 10 -p $$ >/dev/null 2>&1

finish() {
  next_section ''
  exit 0
}
refused_writes() { # SECONDS: one mount of each device that is meant to take writes
  next_section refused-writes
  [ -z "${ERNSTFALL_IN_DOCKER:-}" ] || return 0
  while read -r device mount type options rest; do
    case $device:$type:$options in /dev/*:ext[234]:rw* | /dev/*:xfs:rw* | /dev/*:btrfs:rw* | /dev/*:f2fs:rw*) ;; *) continue ;; esac
    case $mount in /run/* | */pods/*/volumes/*~* | */pods/*/volume-subpaths/* | /var/lib/kubelet/* | /var/lib/docker/* | /var/lib/containers/*) continue ;; esac
    case $known in *" $device "*) continue ;; esac
    mount=$(printf %b "$mount")
    [ -d "$mount" ] || continue
    known="$known $device "
    why=$(refused_write "$mount" "$1")
    case $type:$why in
      *: | btrfs:Read-only*) ;; # a subvolume may be read-only by itself
      *) echo "$mount: $why" ;;
    esac
  done </proc/mounts
}

# Only what is wrong, on a control node: nodes that are not Ready, replicas that are missing, pods that do not end.
kubernetes_trouble() {
  all=$(never_silent kube 20 get nodes,deployments,statefulsets,daemonsets,pods -A --no-headers -o custom-columns='KIND:.kind,NS:.metadata.namespace,NAME:.metadata.name,READY:.status.conditions[?(@.type=="Ready")].status,WANTED:.spec.replicas,HAS:.status.readyReplicas,EVERYWHERE:.status.desiredNumberScheduled,THERE:.status.numberReady,LEAVING:.metadata.deletionTimestamp,TAINTS:.spec.taints[*].key' 2>&1)
  case $? in
    0) ;;
    124 | 143) echo 'the API does not answer in time'; return ;; # by the `timeout` of coreutils and of busybox
    *) echo "the API does not answer: $(printf '%s\n' "$all" | tail -n 1)"; return ;;
  esac
  printf '%s\n' "$all" | awk '
    $1 == "Node" && $4 != "True" {print "node " $3 " is not Ready"}
    $1 == "Node" && $10 ~ /unschedulable/ {print "node " $3 " is cordoned"}
    ($1 == "Deployment" || $1 == "StatefulSet") && $6 + 0 < $5 + 0 {print $1 " " $2 "/" $3 " has " $6 + 0 " of " $5 " replicas"}
    $1 == "DaemonSet" && $8 + 0 < $7 + 0 {print $1 " " $2 "/" $3 " runs on " $8 + 0 " of " $7 " nodes"}
    $1 == "Pod" && $9 != "<none>" {print "pod " $2 "/" $3 " was told to end and has not"}
    $1 == "Node" && match($10, /[a-z]+-pressure/) {short = short "\nnode " $3 " takes no pods (" substr($10, RSTART, RLENGTH) ")"}
    END {print "== pressure" short}'
}

# What begins and ends by itself: units that a timer starts, transient ones, and what was mounted on demand or for a running job.
passing_jobs() {
  timed=$(systemctl list-timers --all --no-legend --no-pager 2>/dev/null | awk '$NF ~ /\.service$/ {print $NF}')
  for unit in $timed; do echo "timer $unit"; done
  for unit in /run/systemd/transient/*; do [ ! -e "$unit" ] || echo "transient ${unit##*/}"; done
  [ "$depth" = fingerprint ] || return 0
  systemctl show -p Id,Where,SubState,WantedBy,RequiredBy,TriggeredBy,StopWhenUnneeded,InactiveExitTimestampMonotonic -- $timed '*.mount' 2>/dev/null | awk '
    BEGIN {RS = ""; FS = "\n"}
    {
      split("", unit)
      for (i = 1; i <= NF; i++) {at = index($i, "="); unit[substr($i, 1, at - 1)] = substr($i, at + 1)}
      began = unit["InactiveExitTimestampMonotonic"] + 0
      if (unit["SubState"] ~ /^(start|running|stop)/ && (!oldest || began < oldest)) oldest = began
      if (unit["Where"] == "" || (unit["WantedBy"] unit["RequiredBy"]) ~ /\.target/) next
      if (unit["TriggeredBy"] != "" || unit["StopWhenUnneeded"] == "yes") print "timer " unit["Id"]
      else mounted[unit["Id"]] = began
    }
    END {for (name in mounted) if (oldest && mounted[name] > oldest - 10e6) print "timer " name}'
}

# Reads only, but for `proof`. Not asked is whether the node's kernel has ever warned (`tainted`):
# DRBD 8.4 in Debian's kernel does when a Primary with fencing goes on alone, and only a reboot
# makes it forget. Reading stat_refresh does something, and tcp_fastopen_key is a secret.
depth=$1 resource=$2 seconds=$3
replica() {
  [ -n "$resource" ] || has_drbd || return 0
  next_section events2; drbdsetup events2 --now --statistics 2>&1
}
case $depth in
  replicas) replica; finish ;;
  writes) refused_writes "$seconds"; finish ;;
esac
. ../../../foundation/node_scripts/client.sh
ask_ip() { ! command -v ip >/dev/null || must_say ip "$@"; }
there() { for path in "$@"; do [ ! -e "$path" ] && [ ! -L "$path" ] || echo "$path"; done; }
next_section kernel; read -r release </proc/sys/kernel/osrelease; echo "$release"
next_section drbd-version
[ ! -r /proc/drbd ] || while read -r word version rest; do [ "$word" != version: ] || echo "$version"; done </proc/drbd
next_section failed-units
if [ "$depth" = health ]; then active=; else active=active; next_section units; fi
next_section unit-list
# The unit of a night that runs on this node is no leftover, whether it is running or has failed.
systemctl list-units --all --plain --no-legend --no-pager 2>/dev/null |
  grep -v '^ernstfall-night@' |
  awk -v active="$active" '$3 == "failed" || $1 ~ /^ernstfall-/ || ($3 == active || active != "" && $3 == "activating") && $1 ~ /\.(service|mount)$/ {print $1, $2, $3, $4}'
next_section marks
# A fault's mark is eight hex digits. The runs and the timer of nights that begin on this node are nobody's leftovers.
mark=$(printf '[0-9a-f]%.0s' 1 2 3 4 5 6 7 8)
there /run/ernstfall /var/lib/ernstfall/$mark /etc/systemd/system/ernstfall-$mark*
while read -r device mount rest; do
  case $device in /dev/*) there "$mount"/.ernstfall-* ;; esac
done </proc/mounts
next_section lock # of the cluster (cluster_lock.sh), while it holds
if [ -r /run/ernstfall-lock/owner ]; then
  read -r until owner </run/ernstfall-lock/owner
  read -r now rest </proc/uptime
  [ "${now%.*}" -ge "${until:-0}" ] || echo "$owner"
fi
replica
if [ "$depth" = health ]; then next_section nft-tables; nft_list list tables; finish; fi
next_section nft; nft_list -s list ruleset
next_section boot
if [ -n "${ERNSTFALL_IN_DOCKER:-}" ]; then container_boot_id; else read -r boot </proc/sys/kernel/random/boot_id; echo "$boot"; fi
next_section jobs; passing_jobs
if [ "$depth" = fingerprint ]; then # what the node consists of: asked once
  next_section addresses; ask_ip -o addr show
  if has_drbd; then next_section all-drbd-options; ! command -v drbdsetup >/dev/null || must drbdsetup show | without_secret; fi
  next_section os; ( . /etc/os-release; echo "$PRETTY_NAME" ) 2>/dev/null
  next_section drbdadm; [ ! -e /etc/drbd.conf ] || drbdadm --version 2>/dev/null </dev/null
  tell_inventory "${4:-}" "${5:-}"
  next_section virtualization; systemd-detect-virt 2>/dev/null
  next_section k3s-version
  for program in k3s rke2 k0s kubelet; do
    case $program in k0s) ask=version ;; *) ask=--version ;; esac
    if command -v $program >/dev/null; then echo "$program $($program $ask 2>/dev/null </dev/null)"; break; fi
  done
fi
if [ -r "$kubeconfig" ]; then next_section kubernetes; kubernetes_trouble; fi
# A container's disks and kernel settings are the host's, and Docker makes its devices anew at each start.
[ -z "${ERNSTFALL_IN_DOCKER:-}" ] || finish
next_section mounts
while read -r device mount type options rest; do
  case $device in /dev/*) echo "$device $mount $type $options" ;; esac
done </proc/mounts
next_section ext4-errors
for errors in /sys/fs/ext4/*/errors_count; do
  [ -r "$errors" ] && read -r count <"$errors" || continue
  device=${errors%/*}
  [ "$count" = 0 ] || echo "the file system on ${device##*/} has recorded $count errors since its last fsck"
done
[ "$depth" != proof ] || refused_writes "$seconds"
next_section links; ask_ip -o link show
next_section qdisc
qdiscs=$(tc_show qdisc show)
printf '%s\n' "$qdiscs"
next_section filters
case $qdiscs in *clsact* | *ingress*)
  printf '%s\n' "$qdiscs" | while read -r word kind handle word device rest; do
    case $kind in clsact | ingress) ;; *) continue ;; esac
    for way in ingress egress; do tc_show filter show dev "$device" $way | sed "s/^/$device $way /"; done
  done ;;
esac
next_section dm
! command -v dmsetup >/dev/null || must_unless 'No such|Failure to communicate' dmsetup table
next_section sysctls
files=
for file in /proc/sys/net/ipv4/* /proc/sys/net/core/* /proc/sys/vm/* /proc/sys/kernel/*; do
  case ${file##*/} in stat_refresh | ns_last_pid | tainted | *_reserve_kbytes | netdev_rss_key | tcp_fastopen_key) continue ;; esac
  [ ! -f "$file" ] || files="$files $file"
done
answers_up_to 2 command grep -sH '' $files # some cannot be read
next_section masked
# shellcheck disable=SC3013 # dash, bash and busybox know -ef
for unit in /etc/systemd/system/* /run/systemd/system/*; do [ ! -L "$unit" ] || [ ! "$unit" -ef /dev/null ] || echo "$unit"; done
if [ -n "$resource" ]; then next_section drbd-options; drbdsetup show "$resource" 2>&1 | without_secret; fi
finish
