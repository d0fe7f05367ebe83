#!/bin/sh
# resources: today's use of this node, and the limits that are settings. Only reads.
# $1 the disk below DRBD, on a node with a copy; $2 the service's units; then the volumes' mount points
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/engines.sh
. ../../foundation/node_scripts/thin_pools.sh
. ../../foundation/node_scripts/kubelet.sh

# By its status, mountpoint says no in the same way as it fails.
is_mounted() { # PLACE
  case $(mountpoint "$1" 2>&1) in
    *' is a mountpoint') ;;
    *' is not a mountpoint' | *'No such file'* | *'Permission denied'*) false ;;
    *) note_failure 1 "mountpoint $1" ;;
  esac
}

of_file_system() { timeout $((5 * time_scale)) stat -f -c "$2" "$1"; } # MOUNT FORMAT

# "SIZE FREE EVICTS COLLECTS" in bytes, then "ALL FREE EVICTS" in inodes; 0 where no kubelet watches.
file_system() { # MOUNT
  counts=$(of_file_system "$1" '%S %b %a %c %d') || return
  # shellcheck disable=SC2086 # five numbers
  set -- "$1" $counts
  size=$(($2 * $3))
  echo "$size $(($2 * $4)) $(kubelet_limit_on "$1" eviction-space $size) $(kubelet_limit_on "$1" space $size)" \
    "$5 $6 $(kubelet_limit_on "$1" inodes "$5")"
}

# The root, and any other disk with the kubelet's pods or images.
system_mounts() {
  { echo /; [ -z "$known_settings" ] || kubelet_folders; } | while read -r path; do stat -L -c '%d %m' "$path" 2>/dev/null; done |
    awk '!seen[$1]++ {sub(/[^ ]* /, ""); print}'
}

memory() { # "SIZE AVAILABLE EVICTS"
  sizes=$(awk '/^Mem(Total|Available):/ {printf "%.0f ", $2 * 1024}' /proc/meminfo) && echo "$sizes$(kubelet_limit memory "${sizes%% *}")"
}

# The longest average, so that a nightly job does not count as the state of the node.
processor() { echo "$(grep -c '^cpu[0-9]' /proc/stat) $(cut -d ' ' -f 3 /proc/loadavg)"; }

disk_writes() { # DEVICE: "WRITES MILLISECONDS NAME" since the boot
  name=$(basename "$(readlink -f "$1")")
  # Without udev, the entries of /dev/mapper are no links.
  [ -e "/sys/class/block/$name" ] || name=dm-$((0x$(stat -L -c %T "$1")))
  awk -v name="$name" '{print $5, $8, name}' "/sys/class/block/$name/stat"
}

# Page cache is given back before anything is killed, so it does not count.
capped_memory() { # CGROUP NAME: "LIMIT USED NAME"
  group=/sys/fs/cgroup$1
  [ -n "$1" ] && grep -qs '^[0-9]' "$group/memory.max" || return 0
  echo "$(cat "$group/memory.max") $(awk 'NR == 1 {used = $1} /^(in)?active_file / {used -= $2} END {printf "%.0f", used}' \
    "$group/memory.current" "$group/memory.stat") $2"
}

capped_services() { # UNITS MOUNT...: those units, and the containers that have a volume
  for unit in $1; do capped_memory "$(systemctl show -p ControlGroup --value "$unit")" "$unit"; done
  shift
  devices=$(for mount; do ! is_mounted "$mount" || echo " $(must_say mountpoint -d "$mount") "; done)
  [ -n "$devices" ] || return 0
  for task in /var/run/k3s/containerd/*.v2.task/k8s.io/* /var/run/containerd/*.v2.task/k8s.io/*; do
    pid=$(cat "$task/init.pid" 2>/dev/null) && grep -qsF "$devices" "/proc/$pid/mountinfo" || continue
    capped_memory "$(sed -n 's/^0:://p' "/proc/$pid/cgroup")" "$(sed -nE 's/.*"io.kubernetes.cri.container-name": *"([^"]*)".*/\1/p' "$task/config.json")"
  done
  for engine in docker podman; do
    has_engine $engine || continue
    inspect_all $engine '{{.State.Pid}} {{.Name}}' | while read -r pid container; do
      grep -qsF "$devices" "/proc/$pid/mountinfo" || continue
      capped_memory "$(sed -n 's/^0:://p' "/proc/$pid/cgroup")" "${container#/}"
    done
  done
}

disk=$1 units=$2
shift 2
remember_kubelet_settings
[ -z "$sudo" ] || [ -z "$known_settings" ] || echo "!! kubelet only root can read its settings"
tell system-mounts system_mounts
system_mounts | awk '{print NR - 1, $0}' | while read -r index mount; do tell "system-$index" file_system "$mount"; done
number=0
for mount; do
  ! is_mounted "$mount" || tell "volume-$number" file_system "$mount"
  number=$((number + 1))
done
tell memory memory
tell writeback grep -E '^[0-9]+$|,commit=' /proc/sys/vm/dirty_expire_centisecs /proc/sys/vm/dirty_writeback_centisecs /proc/mounts
tell processor processor
tell capped capped_services "$units" "$@"
[ -z "$disk" ] || tell disk disk_writes "$disk"
tell_thin_pools
whole
