#!/bin/sh
# replicated: waits until the standby has received what DRBD has written here.
. ../node.sh

drbd_ports() { # RESOURCE, or all
  must drbdsetup show "$1" |
    sed -n -e 's/.*address.*:\([0-9]*\);.*/\1/p' \
      -e 's/.*_\(this\|remote\)_host .*:\([0-9]*\);.*/\2/p' | sort -u
}
# Under protocol A, a write stops being pending once TCP has it. DRBD 9 then counts it as in flight,
# and under 8.4 only the socket knows.
is_on_its_way() { # RESOURCE
  must_say drbdsetup events2 --now --statistics "$1" |
    grep -qE ' (pending|ap-in-flight):[1-9]' && return
  for drbd_port in $(drbd_ports "$1"); do
    must ss -Htn state established "( sport = :$drbd_port or dport = :$drbd_port )"
  done | awk '$2 > 0 {found = 1} END {exit !found}'
}
# Under protocol C, a flush has waited for the standby already.
wait_for_standby() { # RESOURCE
  must drbdsetup show "$1" | grep -qE 'protocol\s+[AB]' || return 0
  tries=$((100 * time_scale))
  while is_on_its_way "$1"; do
    tries=$((tries - 1))
    [ $tries -gt 0 ] || no "the standby does not catch up"
    sleep 0.1
  done
}
