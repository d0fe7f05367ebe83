#!/usr/bin/env bash
# stock_test: K3s as it comes, used as its owner would, with the cluster file that `init` writes. Set ERNSTFALL_K3S for the real K3s.
# usage: stock_test PROGRAM [--lab NAME] [--output FOLDER] CASE...     FOLDER gets the runs
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/stock/causes.sh"
need_kubernetes
first_on_the_processors
topology=stock-k3s look_max=240
unset ERNSTFALL_OPENCLOUD
bring_lab_up

write_cluster_file() { check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" --user einstein --password-file "$files/password"; }
is_whole() {
  on_node load "kubectl get pods -l app=cloud --field-selector=status.phase=Running -o jsonpath='{.items[*].spec.nodeName}' | grep -x prod &&
    ! kubectl get nodes | grep SchedulingDisabled"
}
ends_clean() { # SCENARIO
  local status=0
  check "$1 is conclusive" run "$1" || status=1
  [ -z "$output" ] || { cp "$work/run.log" "$work/home/runs/latest/" && cp -rL "$work/home/runs/latest" "$output/$(date +%H%M%S)-${case%% *}-$1"; }
  [ $status = 0 ] || return 1
  say "$(jq -c '{verdict, outage_ms: .rto.upper_ms, failback_ms: .rto.way_back.upper_ms, last_hop: .rto.last_hop}' "$result")"
  check "the pod is on prod, and no node is cordoned" is_whole
}
path_findings() {
  ernstfall check --cluster "$cluster" --json >"$work/check.json"
  jq -r '.rules[] | select(.rule | test("^path[.](one-node|standby|failback)")) | .found[]?.what, .unknown[]?.why' "$work/check.json"
}

nothing_planted() {
  check "check names no cause" test -z "$(path_findings)"
  check "it knows every hop" json_has "$work/check.json" \
    '[.path[] | .kind + ":" + (.nodes | join(","))] == ["name:", "entry:load", "ingress:load", "service:", "pod:prod", "dns:load", "volume:prod", "drbd:prod"]' .path
}

questions() {
  check "limits" ends_well limits --cluster "$cluster"
  check "try-upgrade" ends_well try-upgrade --cluster "$cluster" --image lab/cloud:2 --yes &&
    check "says go ahead" json_has "$result" '.verdict == "pass"' .why
  check "the twin has this shape" grep -q 'stock: {traefik: \[load\], coredns: \[load\]}' <(ernstfall lab topology --like "$cluster")
}

four_faults() { for scenario in kill-prod partition-load fill-disk-prod throttle-home-link; do ends_clean $scenario; done; }

power_cuts() { # COUNT
  local expected_ms
  check "a rehearsal" ends_well rehearse --cluster "$cluster" --yes || return
  check "predicts the failover" json_has "$result" '.rehearsals[0].predicted_outage_ms > 0' .why || return
  expected_ms=$(jq '.rehearsals[0].predicted_outage_ms + 15000 | round' "$result")
  for _ in $(seq "$1"); do
    ends_clean kill-prod-attended || return
    check "the runbook brings users back within 90 s, and no other hop is blamed" json_has "$result" \
      '.rto.upper_ms < 90000 and .rto.recovered_by == "operator" and .rto.last_hop.kind == "pod" and (.repairs | length) == 0' .why
    check "prediction and reaction, $expected_ms ms, are within a third" json_has "$result" \
      "(.rto.lower_ms + .rto.upper_ms) / 2 | ($expected_ms - . | fabs) <= . / 3" .rto
  done
}

back_soon_after_undo() {
  local undo_ms
  undo_ms=$("$program" history "${result%/*}" | jq -s 'map(select(.kind == "fault.undo-begin"))[0].at_ns / 1e6')
  say "after the undo: $(jq "(.rto.up_at // $undo_ms) - $undo_ms | round" "$result") ms"
  check "users are back within a minute of the undo" json_has "$result" \
    "(.rto.outage_observed | not) or .rto.up_at - $undo_ms < 60000" '[.rto, .faults]'
}
strands() { # SCENARIO
  ends_clean "$1" || return
  back_soon_after_undo
  check "the report names the pod that waited on mirror, and does not credit the cluster" json_has "$result" \
    '.rto.last_hop.reason == "FailedMount" and (.why | test("waited on mirror")) and .rto.recovered_by != "itself"' .why
}
full_root_disk() {
  ends_clean fill-root-prod && back_soon_after_undo
  set_guard cross_kubelet_limits true
  strands fill-root-prod
  drop_guard cross_kubelet_limits
}

refuses() { # SCENARIO TEXT
  ernstfall run "$1" --cluster "$cluster" --yes >"$work/refused.log" 2>&1
  check "$1 is refused: $2" grep -q "$2" "$work/refused.log" || tail "$work/refused.log" >&3
}
refusals() {
  cp "$cluster" "$work/steered.yaml"
  sed -i '/cordon {standby}/d' "$cluster"
  refuses kill-prod-attended 'kubectl cordon mirror'
  cp "$work/steered.yaml" "$cluster"
  plant mirror 'chattr -i /srv/cloud && mkdir /srv/cloud/config /srv/cloud/files'
  refuses drain-service-node 'start on an empty folder'
  plant mirror 'rmdir /srv/cloud/config /srv/cloud/files && chattr +i /srv/cloud'
}

# With the keeper gone too, only the timer on the control node is left.
killed_in_drain() {
  (cd "$work/home" && exec "$program" lab exec --lab "$lab" -- "$program" inject k8s.drain --on prod --hold 5min --dead-man 20s \
    --cluster "$cluster" --yes) >"$work/inject.log" 2>&1 &
  local harness=$!
  check "prod is drained" eventually 180 grep -q ' s  hold ' "$work/inject.log"
  kill -KILL $harness "$(pgrep -f "keeper.*$(basename "$(readlink -f "$work/home/runs/latest")")")"
  wait $harness 2>/dev/null
  check "the node's dead-man brings the pod back" eventually 180 on_node load 'journalctl -t ernstfall | grep "undone by its dead-man"'
  check "to prod" is_whole
  check "heal finds nothing else" ernstfall heal runs/latest
}

write_cluster_file || exit 1
for case in "$@"; do $case; done
finish
