#!/usr/bin/env bash
# k3d_test: the k3d lab, and a cluster that k3d itself has made. Needs Docker and k3d, which download their images.
# usage: k3d_test PROGRAM [--lab NAME] [--output FOLDER] CASE...     FOLDER gets the runs
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
command -v k3d >/dev/null && docker ps >/dev/null 2>&1 ||
  { say "skipped: without k3d and Docker, no fault is tried on a real k3d cluster"; exit 77; }
own=own-$$ result=$work/runs/latest/result.json
export KUBECONFIG=$work/kubeconfig
cd "$work" || exit

firewall() { nft -s list ruleset 2>/dev/null | sort; }
surroundings() { firewall; docker ps --all --format '{{.Names}} {{.State}}' | sort; docker volume ls -q | grep ernstfall; cat "$KUBECONFIG"; }
inside() { docker exec "k3d-$name-$1" "${@:2}"; } # NODE COMMAND...
address_of() { docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "k3d-$name-$1"; }
reaches() { inside "$1" ping -c 1 -W 1 "$(address_of "$2")" >/dev/null 2>&1; } # NODE NODE
is_cut() { inside "$1" true && ! reaches "$@"; }
ask() { curl -fs -m 2 -o /dev/null --noproxy '*' -H 'Host: cloud.lab.test' "http://127.0.0.1:$port$1" "${@:2}"; } # PATH OPTION...
is_whole() { ask /status.php && "$program" run partition-load --cluster "$cluster" --dry-run >/dev/null 2>&1; }
use() { name=$1 cluster=$2 port=$(sed -n 's/.*cloud.lab.test:\([0-9]*\).*/\1/p' "$2" | head -n 1); }

the_lab() {
  echo '# not to be touched' >"$KUBECONFIG"
  surroundings >before
  topology=$top/tests/e2e/k3d/lab.yaml
  bring_lab_up
  use "ernstfall-$lab" "$files/cluster.yaml"
  check "the user's manifest is applied" "$program" lab ssh load --lab "$lab" -- kubectl get configmap own-manifest
}

# With k3d's load balancer, and with other names than the lab's.
own_cluster() {
  at_exit() { k3d cluster delete "$own" >/dev/null 2>&1; docker volume rm "$own" >/dev/null; }
  docker volume create --opt type=tmpfs --opt device=tmpfs --opt o=size=48m "$own" >/dev/null
  k3d cluster create "$own" --agents 2 --api-port 127.0.0.1:random --port '127.0.0.1::80@loadbalancer' --volume "$own:/data@all" \
    --k3s-node-label 'ernstfall/node=mirror@agent:0' --k3s-node-label 'ernstfall/node=prod@agent:1' >k3d.log 2>&1 || { cat k3d.log; exit 1; }
  name=$own port=$(docker port "k3d-$own-serverlb" 80 | sed 's/.*://')
  sed 's#/srv/cloud#/data#' "$top/lab/topologies/k3d/cloud.yaml" | docker exec -i "k3d-$own-server-0" kubectl apply -f - >/dev/null
  check "the service answers" eventually 600 ask /status.php
  check "init" ends_with_a_result runs init.log "$program" init --k3d "$own" --output own.yaml || exit 1
  sed -i '/^service:/a\  files: /files' own.yaml
  use "$own" own.yaml
}

# Five uploads a second, whether or not earlier ones have ended: "MILLISECONDS STATUS".
curl_loop() {
  for number in $(seq 4000); do
    { began=$(date +%s%3N); ask "/files/curl-$number" -X PUT -d x; echo "$began $?"; } &
    sleep 0.2
  done
}
# Successes of less than five seconds do not end an outage, as in the scenarios.
longest_outage_ms() {
  sort -n | awk '$2 { if (!first || (good && $1 - good > 5000)) first = $1; good = 0; next }
    first && !good { good = $1; if (good - first > most) most = good - first } END { print most + 0 }'
}
ends_clean() { # SCENARIO
  local status=0 by_curl_ms
  curl_loop >curl.log &
  check "$1 is conclusive" ends_with_a_result runs run.log "$program" run "$1" --cluster "$cluster" --yes || status=1
  kill $!
  inside server-0 find /srv/cloud /data -name 'curl-*' -delete 2>/dev/null
  [ -z "$output" ] || { cp run.log curl.log runs/latest/ && cp -rL runs/latest "$output/$(date +%H%M%S)-$1"; }
  [ $status = 0 ] || return 1
  by_curl_ms=$(longest_outage_ms <curl.log)
  say "curl: $by_curl_ms ms; $(jq -c '{verdict, lower_ms: .rto.lower_ms, upper_ms: .rto.upper_ms, last_hop: .rto.last_hop}' "$result")"
  check "curl agrees within a probe's period and timeout" json_has "$result" \
    "(.rto.lower_ms + .rto.upper_ms) / 2 - $by_curl_ms | fabs <= 2500" .rto
  check "the report says what it cannot show" grep -q 'Durability was not tested' run.log
}
four_faults() { for scenario in kill-prod partition-load fill-disk-prod throttle-home-link; do ends_clean $scenario; done; }
more_faults() { for scenario in kill-pod evict-pod pause-pod drain-service-node freeze-prod kill-control; do ends_clean $scenario; done; }

hold() { # FAULT OPTION...: sets $harness
  : >inject.log
  "$program" inject "$@" --hold 3min --dead-man 20s --cluster "$cluster" --yes >inject.log 2>&1 &
  harness=$!
  check "$1 holds" eventually 90 grep -q ' s  hold ' inject.log || cat inject.log >&3
}
ends_by_undo() { kill -TERM $harness; wait $harness; check "the cluster is whole" eventually 120 is_whole; }

throttle() {
  head -c 2000000 /dev/zero >upload
  check "2 MB pass within 2 s" ask /files/large -T upload
  hold net.throttle --on load --with rate=2Mbit
  check "and then take at least 6 s" test "$(ask /files/large -T upload -m 60 -w '%{time_total}' | cut -d . -f 1)" -ge 6
  check "but they arrive" ask /files/large -X DELETE -m 10
  ends_by_undo
}

swapped_addresses() {
  local order=(agent-1 agent-0) was
  was=$(address_of agent-0)
  [[ $was < $(address_of agent-1) ]] || order=(agent-0 agent-1)
  docker kill "k3d-$name-agent-"{0,1} >/dev/null
  for node in "${order[@]}"; do docker start "k3d-$name-$node" >/dev/null; done
  check "mirror has prod's address" test "$(address_of agent-1)" = "$was"
  # K3s restarts until its Node has the new address.
  check "the cluster is whole" eventually 420 is_whole
  hold net.partition --on load --with from=prod
  check "load is cut off from prod" is_cut server-0 agent-0
  check "and not from mirror" reaches server-0 agent-1
  ends_by_undo
}

killed_harness() {
  firewall >rules
  hold net.isolate --on load
  kill -KILL $harness "$(pgrep -f "keeper.*$(basename "$(readlink -f runs/latest)")")"
  wait $harness 2>/dev/null
  check "the partition outlives the harness and its keeper" is_cut server-0 agent-0
  check "the node heals itself" eventually 60 ask /status.php
  check "heal finds it whole" ends_with_a_result none heal.log "$program" heal runs/latest
  check "the host's firewall is as before" cmp rules <(firewall)
}

lab_is() { [ "$("$program" lab status --lab "$lab" --json | jq .up)" = "$1" ]; }
life_cycle() {
  check "lab down" "$program" lab down --lab "$lab" && check "stops it" lab_is false
  check "lab up" "$program" lab up --lab "$lab" && check "starts it" lab_is true
  check "a file is stored" ask /files/old -X PUT -d x
  check "lab reset" "$program" lab reset --lab "$lab" && check "removes it" inside agent-0 test ! -e /srv/cloud/old
  check "lab down --purge" "$program" lab down --lab "$lab" --purge
  check "firewall, containers and kubeconfig are as before" diff before <(surroundings)
}

for case in "$@"; do $case; done
finish
