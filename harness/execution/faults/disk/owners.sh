#!/bin/sh
# owners: who needs a device: DRBD, or the node itself.
. ../node.sh

# RESOURCE: the state of its disk here.
drbd_disk() { timeout $((10 * time_scale)) drbdadm dstate "$1" 2>/dev/null | head -n 1 | cut -d / -f 1; }
drbd_disks() { # RESOURCE DISK, line by line; nothing without DRBD
  command -v drbdadm >/dev/null 2>&1 || return 0
  for r in $(ask_drbd_files sh-resources); do
    for d in $(never_silent ask_drbd_files sh-ll-dev "$r"); do echo "$r $d"; done
  done
}
# A node may have the tools and no resource, or the file of one that only other nodes run.
ask_drbd_files() {
  must_unless 'no resources defined|Can not open|not defined|diskless' \
    timeout $((10 * time_scale)) drbdadm "$@"
}
# Attaches the resources in $keep/drbd again that dropped their disk. DRBD notices some time after the last error, so it is asked
# until two answers are good.
drbd_attach() {
  for r in $(cat "$keep/drbd" 2>/dev/null); do
    good=0 i=0
    while [ $good -lt 2 ] && [ $i -lt $((20 * time_scale)) ]; do
      case $(drbd_disk "$r") in
        Diskless) good=0; timeout $((30 * time_scale)) drbdadm attach "$r" >/dev/null 2>&1 ;;
        ''|Failed|Attaching|Negotiating|Detaching) good=0 ;;
        *) good=$((good + 1)) ;;
      esac
      i=$((i + 1)); sleep 1
    done
  done
}
drbd_attached() { # no, while one of them has none
  for r in $(cat "$keep/drbd" 2>/dev/null); do
    case $(drbd_disk "$r") in ''|Diskless|Failed|Detaching) no "the disk of DRBD's $r is $(drbd_disk "$r")" ;; esac
  done
}

node_part_on() { # MAJOR:MINOR: which part of the node itself is on that device; without it our undo could not work
  for at in / /usr /etc /var /var/lib /var/log /run /tmp swap; do
    if [ $at = swap ]; then below=$(awk 'NR > 1 && $1 ~ "^/dev/" {print $1}' /proc/swaps)
    elif [ -e $at ]; then below=$(must_say findmnt -nvo SOURCE --target $at)
    else continue; fi
    for d in $below; do
      [ -b "$d" ] || continue
      ! must_say lsblk -nrso MAJ:MIN "$d" | tr -d ' ' | grep -qx "$1" || { echo "$at"; return 0; }
    done
  done
}
