#!/usr/bin/env bash
# lived_in_lab_test: the lab is what topologies/lived-in.yaml says: large but sparse, distant, full and busy.
# usage: lived_in_lab_test.sh PROGRAM [--lab NAME]
set -euo pipefail
# shellcheck source=lab_functions.sh
. "$(dirname "$0")/lab_functions.sh"
topology=$top/tests/e2e/topologies/lived-in.yaml

ask() { timeout 120 "$program" lab ssh --lab "$lab" "$1" -- "$2" </dev/null; } # NODE SHELL-TEXT
between() { # TEXT LOW HIGH VALUE
  check "$1: $4, expected $2 to $3" awk -v low="$2" -v high="$3" -v value="$4" 'BEGIN {exit !(value != "" && value >= low && value <= high)}'
}
best_ping_ms() { ask "$1" "ping -qc 20 -i 0.05 $2" | awk -F '[ /]' '/^rtt/ {print $7}'; } # FROM TO
# The best of four, because a busy host and the neighbours can only slow a transfer down.
best_mbit() { # FROM TO
  ask "$1" "systemd-run -q --collect perl -MIO::Socket::INET -e '
    my \$server = IO::Socket::INET->new(LocalPort => 5001, Listen => 1);
    for (1 .. 4) {
      my \$client = \$server->accept;
      sysread \$client, my \$request, 4096;
      print \$client qq(HTTP/1.0 200 OK\r\n\r\n), q(x) x 10e6;
    }'"
  ask "$2" "curl -s --retry 5 --retry-connrefused -o /dev/null -w '%{speed_download}\n' 'http://$1:5001/[1-4]'" |
    sort -n | awk 'END {print $1 * 8 / 1e6}'
}
resynced_mib() { ask prod dmesg | sed -n 's/.*drbd0.*will sync \([0-9]*\) KB.*/\1/p' | awk '{kib += $1} END {print kib / 1024}'; }
comes_and_goes() { eventually 90 on_node "$@" && eventually 90 not_seen "$@"; } # NODE SHELL-TEXT

test_size() {
  between "GiB of the volume" 190 200 "$(ask prod 'df --output=size -BG /srv/cloud' | tail -n 1 | tr -dc 0-9)"
  between "MiB that both disks and their snapshots take on the host" 10 400 "$(du -cm "$files"/*.data.* | awk 'END {print $1}')"
}

test_line() {
  between "ms from prod to mirror" 24 28 "$(best_ping_ms prod mirror)"
  between "ms from mirror to the host" 24 28 "$(best_ping_ms mirror 10.77.0.1)"
  between "ms from prod to load" 0 5 "$(best_ping_ms prod load)"
  between "Mbit/s out" 25 40 "$(best_mbit mirror prod)"
  between "Mbit/s in" 40 60 "$(best_mbit prod mirror)"
  check "the cluster file has the slower rate" grep -q 'line_rate: "40Mbit"' "$files/cluster.yaml"
  check "mirror's traffic control is free for faults" not_seen mirror 'tc qdisc | grep -E "netem|tbf|ingress|clsact"'
}

test_neighbours() {
  check "db is written on mirror" eventually 30 on_node mirror '[ $(($(date +%s) - $(cat /srv/db/heartbeat))) -lt 5 ]'
  check "prod has a copy of db" on_node prod '[ "$(drbdadm role db) $(drbdadm dstate db)" = "Secondary/Primary UpToDate/UpToDate" ]'
  check "the cluster file does not know db" test "$(grep -cw db "$files/cluster.yaml")" = 0
  check "a mount comes and goes" comes_and_goes load 'mountpoint /mnt/backup'
  check "a job fails now and then" comes_and_goes load 'systemctl is-failed renew-certificate.service'
  check "a user uploads" eventually 90 on_node prod 'ls /srv/cloud/files/einstein/upload-load-*'
  check "a login is a session" on_node load 'grep session- /proc/self/cgroup'
  check "udev has all its rules, and knows the disk" on_node mirror '[ -z "$(ls /etc/udev/rules.d)" ] && [ -b /dev/disk/by-id/dm-name-data ]'
}

test_crash() {
  "$program" lab power prod cycle --lab "$lab" >/dev/null
  check "prod is back" eventually 180 ask prod 'mountpoint -q /srv/cloud && dmesg | grep -q "drbd0.*will sync"'
  between "MiB to resync after a crash" 260 272 "$(resynced_mib)"
}

test_older_files() {
  check "the user's files are unchanged" ask prod 'older-files verify'
  ask prod 'dd if=/dev/zero of=/srv/cloud/files/einstein/older/album-1/photo-150 bs=16 count=1 conv=notrunc status=none'
  check "a damaged one is named" ask prod '! older-files verify >/run/verified 2>&1 && grep -q photo-150 /run/verified'
}

bring_lab_up
# Everything has to hold after a snapshot of the running service and a reset, too.
"$program" lab snapshot --lab "$lab"
"$program" lab reset --lab "$lab"
between "MiB to resync after a reset" 0 0 "$(resynced_mib)"
test_size
test_line
test_neighbours
test_crash
test_older_files
finish
