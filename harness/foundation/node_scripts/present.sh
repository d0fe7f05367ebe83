#!/bin/sh
# present: whether a node runs DRBD, whatever the cluster file says.
drbd_is_there() {
  for device in /sys/class/block/drbd*; do [ ! -e "$device" ] || return 0; done
  return 1
}
# Its tools may be in a container, as with Piraeus. A module without tools and devices has nothing to lose.
has_drbd() {
  [ -z "${ERNSTFALL_IN_DOCKER:-}" ] || return 1 # it would be the host's
  drbd_is_there || grep -qs '^/dev/drbd[0-9/]' /proc/mounts || { [ -e /proc/drbd ] && command -v drbdsetup >/dev/null; }
}
