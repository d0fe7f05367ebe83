#!/usr/bin/env bash
# threshold_test: a service on a lab breaks at a known delay of a real line, and a search has to find it within the interval it
# states. Noisy, stopped and killed searches are simulated (tests/unit/sim).
# usage: threshold_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=${topology:-$top/tests/e2e/topologies/pair.yaml}
bring_lab_up

# It fails when connecting to mirror takes 270 ms. Without forks, so that a slow machine answers evenly.
"$program" lab ssh --lab "$lab" prod -- sh -c 'cat >/run/planted.pl' <<'PERL'
use strict; use warnings; use IO::Socket::INET; use Time::HiRes qw(time);
my $server = IO::Socket::INET->new(LocalPort => 8099, Listen => 64, ReuseAddr => 1) or die "listen: $!";
while (1) {
  my $client = $server->accept or next;
  while (my $header = <$client>) { last if $header =~ /^\r?\n$/ }
  my $began = time;
  IO::Socket::INET->new(PeerAddr => '10.77.0.12', PeerPort => 9, Timeout => 5);  # refused after one round trip
  my $status = time - $began < 0.27 ? '200 OK' : '503 Service Unavailable';
  print $client "HTTP/1.1 $status\r\nContent-Length: 3\r\nConnection: close\r\n\r\nok\n";
  close $client;
}
PERL
on_node prod 'systemd-run --unit=planted --collect -p Restart=always perl /run/planted.pl'
check "the service listens" eventually 20 on_node prod 'ss -ltn | grep -q :8099'
awk '/^[a-z]/ { own = ($1 == "service:" || $1 == "runbook:") } !own' "$files/cluster.yaml" >"$work/cluster.yaml"
echo 'service: {url: "http://10.77.0.11:8099"}' >>"$work/cluster.yaml"
cat >"$work/delay.yaml" <<'END'
title: a service that breaks
baseline: 6s
stable: 3s
faults: [{fault: net.delay, on: mirror, hold: 12s, with: {from: prod}}]
threshold: {vary: delay, from: 20ms, to: 1s, scale: log, resolution: 25%, worse: more, repeat: 3, settle: 2s, broken_when: {error_rate: 30%}}
probes: [{probe: http.get, rate: 2Hz, timeout: 8s, with: {path: /}}, {probe: drbd.state, on: "*"}]
END
"$program" run "$work/delay.yaml" --cluster "$work/cluster.yaml" --runs "$work/runs" --json >"$work/result.json" 2>"$work/run.log"
check "the search ends clean, with a result" test $? -le 1
# 135 ms each way, less half of what the line takes anyway.
check "133 ms lie in the interval, found within the promised trials" json_has "$work/result.json" \
  '.threshold | .end == "found" and .confirmed and .trials <= .most_trials and .last_held.value <= 133e6 and 133e6 <= .first_failed.value' .threshold
on_node prod 'systemctl stop planted.service'
finish
