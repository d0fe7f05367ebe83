#!/bin/sh
# flush: $1 is "free", "flush" or "copy"; $2 the mount point; $3 the DRBD resource.
# "copy" ends with 75 while no other node has an up-to-date copy.
export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
. ../../foundation/node_scripts/checked.sh
no() { echo "$1" >&2; exit 1; }

mountpoint -q "$2" || no "$2 is not mounted"
if [ "$1" = free ]; then
  blocks=$(stat -f -c '%a * %S' "$2") || exit 1
  # shellcheck disable=SC2004 # a product, not a number
  echo $(($blocks))
  exit
fi
sync -f "$2" || exit 1
[ "$1" = copy ] || exit 0
settings=$(must_say drbdsetup show "$3") && state=$(must_say drbdsetup events2 --now "$3") || exit 1
! echo "$settings" | grep -Eq '^[[:space:]]*protocol[[:space:]]+[AB];' || no "only protocol C tells when the standby has written"
echo "$state" | grep -q 'replication:Established.*peer-disk:UpToDate' || exit 75
