#!/bin/sh
# any_drbd: all of DRBD on a node, whatever the cluster file says.
# shellcheck disable=SC2154 # sections.sh sets $sudo
. ./devices.sh

every_resource() {
  command -v drbdsetup >/dev/null || { echo 'DRBD runs here, but drbdsetup is not installed (package drbd-utils)' >&2; return 1; }
  never_silent $sudo drbdsetup events2 --now --statistics
}
# Who starts, stops and promotes resources, besides people.
managers() { for unit in pacemaker drbd-reactor; do [ "$(systemctl is-active $unit)" != active ] || echo "$unit"; done; }
