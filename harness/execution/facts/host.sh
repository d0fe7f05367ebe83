#!/bin/sh
# host: what `check` wants to know of any node.
# On a member of DRBD, $1 has the service's units, and the further arguments are its volumes.
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/any_drbd.sh
. ./boot.sh
. ./ha.sh
. ./next_boot.sh
. ../../foundation/node_scripts/thin_pools.sh
. ../../foundation/node_scripts/kubernetes.sh
. ../../foundation/node_scripts/engines.sh
. ../../foundation/node_scripts/off_volume.sh

ext4_errors() {
  for errors in /sys/fs/ext4/*/errors_count; do
    [ -r "$errors" ] && read -r count <"$errors" || continue
    device=${errors%/*}
    [ "$count" = 0 ] || echo "${device##*/} $count"
  done
}

# Armed dead-men, what a run has left, and the lock of one that goes on: "lock SECONDS OWNER".
ours() {
  mark=$(printf '[0-9a-f]%.0s' 1 2 3 4 5 6 7 8)
  for path in /run/ernstfall/* /var/lib/ernstfall/$mark /etc/systemd/system/ernstfall-$mark*; do [ ! -e "$path" ] || echo "$path"; done
  if [ -r /run/ernstfall-lock/owner ]; then
    read -r until owner </run/ernstfall-lock/owner
    read -r now rest </proc/uptime
    [ "${now%.*}" -ge "$until" ] || echo "lock $((until - ${now%.*})) $owner"
  fi
}

memory_errors() { # none where the board does not count them
  for count in /sys/devices/system/edac/mc/mc*/ue_count; do [ ! -r "$count" ] || { printf '%s ' "$count"; cat "$count"; }; done
}

automatic_reboot() { apt-config dump Unattended-Upgrade::Automatic-Reboot && apt-config dump Unattended-Upgrade::Automatic-Reboot-Time; }

virtualization() { kind=$(systemd-detect-virt); [ -n "$kind" ] && echo "$kind"; }

reboot_required() { [ ! -e /run/reboot-required ] || echo yes; }

journal() { if [ -d /var/log/journal ]; then echo kept; else echo lost; fi; }

# Not those of other machines, which may be away. BusyBox has no option for that.
free_space() {
  said=$(timeout $((5 * time_scale)) df -lP"$1") || { command -v busybox >/dev/null && said=$(timeout $((5 * time_scale)) busybox df -P"$1"); } || return 1
  [ -n "$said" ] && printf '%s\n' "$said"
}

# Whole disks that say of themselves that they are dying; a disk that sleeps is left asleep. Each kind of disk has its own words
# for it, and all have the same bit of smartctl's answer.
dying_disks() {
  $sudo smartctl --version >/dev/null || return 1 # nobody may ask them
  for disk in /sys/block/sd* /sys/block/nvme*; do
    [ -e "$disk" ] || continue
    said=$($sudo smartctl -n standby -H "/dev/${disk##*/}")
    [ $(($? & 8)) = 0 ] || echo "${disk##*/}"
    [ -n "$said" ] || return 1 # sudo does not allow it
  done
  true
}

# "client-kubelet.crt Mar 12 15:13:47 2035 GMT", or "client-kubelet.crt -" where openssl cannot tell. Those of the authorities
# last for ten years. What is no certificate has no date; sudo cannot allow patterns, so that none is among the arguments.
certificates() { # FOLDERS
  said=$($sudo find "$@" -maxdepth 1 -type f -print -exec openssl x509 -noout -enddate -in {} ';' 2>/dev/null) || return 1
  name=
  printf '%s\n/\n' "$said" | while read -r line; do
    case $line in
      notAfter=*) [ -z "$name" ] || echo "$name ${line#*=}"; name= ;;
      /*)
        [ -z "$name" ] || echo "$name -"
        case $line in *ca.crt) name= ;; *.crt) name=${line##*/} ;; *) name= ;; esac
        ;;
    esac
  done
}
# When it was made: "2026-12-24 15:13:47.000000000 +0000".
newest_file() {
  files=$($sudo ls -lAtn --full-time "$1") || return 1
  printf '%s\n' "$files" | awk '/^-/ {print $6, $7, $8; made = 1; exit} END {if (!made) print "never"}'
}
etcd_snapshot() {
  if [ ! -d "$kubernetes_snapshots" ]; then
    stores=$($sudo ls "$kubernetes_data/server/db") || return 1
    case $stores in *etcd*) ;; *) echo "no etcd" && return ;; esac
    $sudo ls -d "$kubernetes_snapshots" >/dev/null 2>&1 || { echo never; return; }
  fi
  newest_file "$kubernetes_snapshots"
}

off_volumes() { # UNITS VOLUME...
  service_units=$1
  shift
  # shellcheck disable=SC2086 # a list
  for place; do off_volume "$place" $service_units || return; done
}

stopped_service() { # UNITS
  for unit in $1; do
    case $(systemctl is-active "$unit") in
      inactive | failed | activating | deactivating) echo "$unit" ;;
      active | reloading | refreshing) ;;
      *) return 1 ;;
    esac
  done
}

tell clock date +%s.%N
file kernel /proc/sys/kernel/osrelease
tell virtualization virtualization
file mounts /proc/mounts
tell space free_space k
tell inodes free_space i
file fstab /etc/fstab
tell on-drbd which_on_drbd
! has_drbd || tell drbd-resources every_resource
tell perhaps-astray files_astray perhaps
tell failed-units systemctl list-units --failed --plain --no-legend --no-pager
tell running-units systemctl list-units --type=service --state=running --plain --no-legend
tell ext4-errors ext4_errors
tell ours ours
file panic /proc/sys/kernel/panic
tell memory-errors memory_errors
tell watchdogs watchdogs
tell journal journal
tell reboot-required reboot_required
[ ! -r /proc/mdstat ] || file raid /proc/mdstat
! command -v apt-config >/dev/null || tell automatic-reboot automatic_reboot
! command -v smartctl >/dev/null || tell dying-disks dying_disks
tell_thin_pools
tell boot-flaws boot_flaws
tell locked-disks locked_disks
if command -v systemctl >/dev/null; then
  tell disabled-units disabled_units
  [ $# -lt 2 ] || tell disabled-service disabled_service "$@"
fi
[ $# -lt 2 ] || tell stopped-service stopped_service "$1"
[ $# -lt 2 ] || tell off-volume off_volumes "$@"
set --
find_kubernetes
if [ "$kubernetes" = kubeadm ]; then
  set -- /etc/kubernetes/pki
elif [ -d "$kubernetes_data/agent" ]; then
  set -- "$kubernetes_data/agent"
  [ ! -d "$kubernetes_data/server" ] || set -- "$@" "$kubernetes_data/server/tls"
fi
if [ $# -gt 0 ]; then
  echo "== kubernetes"; echo "$kubernetes"
  tell certificates certificates "$@"
elif [ -n "$kubernetes_unread" ]; then
  for section in certificates etcd-snapshot; do echo "!! $section $kubernetes_unread cannot be read"; done
fi
[ ! -d "$kubernetes_snapshots" ] && [ ! -d "$kubernetes_data/server" ] || tell etcd-snapshot etcd_snapshot
[ ! -d /var/backups/kubernetes ] || tell datastore-backup newest_file /var/backups/kubernetes
tell_ha
! has_drbd || tell_containers
tell time-sync never_silent timedatectl show -p NTPSynchronized --value
whole
