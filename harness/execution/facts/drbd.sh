#!/bin/sh
# drbd: what `check` wants to know of the resource $1 on a node that runs it.
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/any_drbd.sh
. ./kernels.sh
. ./secure_boot.sh
. ../../foundation/node_scripts/secret.sh

options() { said=$($sudo drbdsetup show --show-defaults "$1") && printf '%s\n' "$said" | without_secret; }
# With --dry-run also what the resource has from `common`.
config() { said=$(never_silent $sudo drbdadm --dry-run dump "$1") && printf '%s\n' "$said" | without_secret; }
# What the kernel would be told if the file was applied now.
adjust() { said=$($sudo drbdadm --dry-run adjust "$1") && printf '%s\n' "$said" | without_secret; }
events2() { never_silent $sudo drbdsetup events2 --now --statistics "$1"; }
# That unit waits for the peer. systemctl also fails to say that it is disabled, or not installed.
boot_service() {
  state=$(systemctl is-enabled drbd.service 2>&1 | tail -n 1)
  case $state in
    *'No such file'*) ;;
    '' | *' '*) echo "$state" >&2; return 1 ;;
    *) echo "$state" ;;
  esac
}
version() { grep '^version:' /proc/drbd; }
utils_version() {
  said=$(never_silent drbdadm --version) && printf '%s\n' "$said" | sed -n 's/^DRBDADM_VERSION=//p'
}
# The newest first. DRBD 8.4 logs by device, not by resource.
role_log() {
  minor=$(must events2 "$1" | sed -n 's/.* minor:\([0-9]*\).*/\1/p' | head -n 1)
  # Whatever is older than five seconds of reading is not needed.
  { timeout 5 journalctl -k -r -q -o short-unix --no-pager || [ $? = 124 ] || note_failure 1 journalctl; } |
    grep -E -e "(drbd $1[ :/]|block drbd$minor:).*(role|peer|pdsk)\(" \
      -e "drbd $1/.*: Held open by " \
      -e "Aborting journal on device drbd$minor-|EXT4-fs \(drbd$minor\): mounted" |
    head -n 200
}
generations() { never_silent $sudo drbdadm get-gi "$1"; }
boot_wait() { pgrep -f "^[^ ]*drbdsetup[^ ]* wait-connect" || [ $? = 1 ]; }
# The programs, and the devices such as multipath's, that have a device of the resource open.
holders() {
  must events2 "$1" | sed -n '/ open:no/!s/^exists device .* minor:\([0-9]*\).*/drbd\1/p' |
    while read -r device; do
      ! grep -q "^/dev/$device " /proc/mounts || continue
      for pid in $(answers_up_to 1 find /proc/[0-9]*/fd -maxdepth 1 -lname "/dev/$device" | cut -d / -f 3); do
        cat "/proc/$pid/comm"
      done
      cat /sys/block/"$device"/holders/*/dm/name
    done | sort -u
}
addresses() {
  said=$(never_silent ip -o addr show) || return 1
  printf '%s\n' "$said" | awk '{sub("/.*", "", $4); print $4}'
}

tell version version
[ -e /proc/drbd ] || tell unloaded true
tell utils utils_version
tell events2 events2 "$1"
tell generations generations "$1"
tell boot-wait boot_wait
tell options options "$1"
tell config config "$1"
tell adjust adjust "$1"
tell modules next_kernel
! needs_signed_modules || tell signature module_signature
tell astray files_astray yes
tell boot-service boot_service
tell managers managers
tell holders holders "$1"
tell addresses addresses
tell name never_silent uname -n
tell log role_log "$1"
whole
