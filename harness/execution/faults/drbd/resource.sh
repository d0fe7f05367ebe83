#!/bin/sh
# resource: what the faults of DRBD share. $1 of each is the resource.
. ./replicated.sh
. ../../../foundation/node_scripts/secret.sh

res=$1
events() { must_say drbdsetup events2 --now "$res"; }
values() { # OBJECT KEY: of events2; `values device disk` says UpToDate
  events | awk -v object="$1" -v key="$2:" '$2 == object {
    for (i = 3; i <= NF; ++i) if (index($i, key) == 1) print substr($i, length(key) + 1) }'
}
trouble() { # [may-resync]: what keeps the resource from being whole, nothing when it is
  events | awk -v may_resync="$1" '
    function value(key) { return match($0, " " key ":[^ ]*") ? substr($0, RSTART + length(key) + 2, RLENGTH - length(key) - 2) : "?" }
    function found(words) { if (first == "") first = words }
    may_resync && $2 == "device" && value("disk") == "Inconsistent" { ++devices; behind[value("volume")]; next }
    may_resync && value("replication") ~ /^(SyncTarget|PausedSyncT)$/ { fed[value("volume")]; next }
    may_resync && value("replication") ~ /^(SyncSource|PausedSyncS)$/ { next }
    END { for (volume in behind) if (!(volume in fed)) found("its disk here is Inconsistent") }
    $2 == "device" { ++devices; if (value("disk") != "UpToDate" && value("client") != "yes") found("its disk here is " value("disk")) }
    $2 == "connection" { ++links; if (value("connection") != "Connected") found("its connection is " value("connection")) }
    $2 == "peer-device" {
      if (value("replication") != "Established") found("replication is " value("replication"))
      if (value("peer-disk") != "UpToDate" && value("peer-client") != "yes") found("the disk of its peer is " value("peer-disk")) }
    END { if (!devices) first = "it is down here"; else if (!links) found("it has no connection"); if (first != "") print first }'
}
remember() { # role, backing disks and ports as they are now: once
  [ ! -e "$keep/was" ] || return 0
  must_say drbdadm sh-ll-dev "$res" >"$keep/disks"
  drbd_ports "$res" >"$keep/ports"
  [ -s "$keep/ports" ] || no "drbdsetup show $res names no port: whether its connections stand could not be seen"
  values resource role >"$keep/was.new"
  mv "$keep/was.new" "$keep/was"
}
links() { # how many TCP connections of the resource stand
  while read -r port; do
    must ss -Htn state established "( sport = :$port or dport = :$port )"
  done <"$keep/ports" | wc -l
}
# Whether nobody holds the disk: an exclusive open succeeds. DRBD lets go of it some time after `drbdadm detach` has returned.
free_disk() {
  perl -e 'use Fcntl; for (1 .. $ARGV[1]) { sysopen(my $f, $ARGV[0], O_RDONLY | O_EXCL) and exit; select undef, undef, undef, 0.1 }
    exit 1' "$1" $((100 * time_scale))
}
put_back() { # as the configuration file says
  [ -e "$keep/was" ] || return 0
  drbdadm adjust "$res" || no "drbdadm adjust $res failed"
}
is_whole() { # no, unless it is connected and all disks are UpToDate
  t=$(trouble)
  [ -z "$t" ] || no "$res: $t"
  say "$res is connected, and every disk of it is UpToDate"
}
# A resync over a slow line outlasts any deadline of an undo, and needs nothing more from it. The run waits for it afterwards.
is_catching_up() {
  t=$(trouble may-resync)
  [ -z "$t" ] || no "$res: $t"
  (is_whole) 2>/dev/null || say "$res is connected, and its resync has begun"
}

# Undo brings back what the file says: it has to be what runs.
drbd_ready() {
  need drbdadm drbd-utils
  need ss iproute2
  need perl perl-base
  [ -n "$(drbdadm sh-dev "$res" 2>/dev/null)" ] || no "DRBD's configuration here has no resource $res"
  t=$(trouble)
  [ -z "$t" ] || no "$res: $t"
  changed=$(must drbdadm -d adjust "$res" 2>&1 | without_secret)
  [ -z "$changed" ] || no "$res does not run as its configuration file says, so that it could not be put back: $changed"
}

# Of a fault that has none of its own.
ready() { drbd_ready; }
undo() { put_back; }
undone() { is_catching_up; }
