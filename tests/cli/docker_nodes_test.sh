#!/usr/bin/env bash
# docker_nodes_test: the transport, power control and faults of nodes in Docker, on namespaces behind a stand-in for its client.
# usage: docker_nodes_test PROGRAM
set -uo pipefail
PATH=$PATH:/usr/sbin
if [ $$ != 1 ]; then
  [ "$(id -u)" = 0 ] && unshare --net nft add table inet any 2>/dev/null || { echo 'skipped: its nodes need root and nftables'; exit 77; }
  exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" "$@"
fi
. "$(dirname "${BASH_SOURCE[0]}")/../e2e/lab_functions.sh"
say "not tried here: the real Docker, k3d and K3s, and the pod faults; ./test --only e2e.k3d does that"
export FAKE_DOCKER=$work XDG_CACHE_HOME=$work/cache PATH=$top/tests/mocks/docker:$PATH
cd "$work" || exit

inside() { docker exec -- "k3d-demo-$1" sh -c "$2" >/dev/null 2>&1; } # NODE SHELL-TEXT
reaches() { inside a "ping -c 1 -W 1 192.0.2.$(cat "k3d-demo-$1.address")"; }
fails() { ! "$@"; }
says() { # STATUS TEXT ARGUMENT...
  "$program" "${@:3}" >said 2>&1
  [ $? = "$1" ] && grep -q "$2" said || { cat said; false; }
}
inject() { says "$1" "$2" inject "${@:3}" --on a --hold 1s --cluster demo.yaml; }
hold() {
  : >held
  "$program" inject "$@" --on a --hold 3min --dead-man 20s --cluster demo.yaml >held 2>&1 &
  harness=$!
  check "$1 holds" eventually 60 grep -q ' s  hold ' held || cat held
}
replace_setsid() { # SHELL-TEXT
  inside a 'mountpoint /usr/local/sbin || mount -t tmpfs tmpfs /usr/local/sbin'
  printf '#!/bin/sh\n%s\n' "$1" | inside a 'install /dev/stdin /usr/local/sbin/setsid'
}
# shellcheck disable=SC2016 # the node's shell
is_frozen() { inside a 'grep "^State:.T" /proc/$(cat /run/workload)/status'; }

ip link add nodes up type bridge
ip address add 192.0.2.1/24 dev nodes
printf '%s\n' 'cluster: demo' 'disposable: true' 'nodes:' >demo.yaml
for node in a b c; do
  echo "demo|k3d-demo-$node|agent|running||0.0.0.0:8080->80/tcp, :::8080->80/tcp" >>list
  echo "  $node: {address: k3d-demo-$node, ssh: {transport: docker}, power: {kind: docker}}" >>demo.yaml
  docker start -- "k3d-demo-$node"
done

check "init names the nearest cluster" says 64 '"demo"' init --k3d dmeo
check "and asks for a service" says 64 'has no Ingress' init --k3d demo
check "and for a published port" says 64 'port-add 127.0.0.1:8443:443' init --k3d demo --url https://localhost/
"$program" init --k3d demo --url http://localhost/ >/dev/null 2>&1
check "it finds one that is published" grep -q 'http://localhost:8080/' cluster.yaml
command -v k3d >/dev/null || check "a lab says what to install" says 69 'no k3d; install' lab up --topology k3d

# With --dry-run, a refusal that is missing cannot harm this machine.
for fault in node.clock-step node.clock-drift node.crash resource.memory resource.cpu; do
  check "$fault is refused" inject 64 "the host's" $fault --dry-run
done
for mount in / /mnt /run; do check "$mount is not filled" inject 64 "the host's disk" disk.fill --with mount=$mount --dry-run; done
check "a bounded volume is" inject 0 undone disk.fill --with mount=/srv --with to=100%
check "a throttle" inject 0 undone net.throttle --with rate=2Mbit --with from=b
# The client's process group is killed after each command, and a busy node may not have left it yet.
replace_setsid "sleep 2; exec $(command -v setsid) \"\$@\""
check "a dead-man that starts slowly stays" inject 0 undone net.partition --with from=b
replace_setsid 'exit 1'
check "one that cannot start keeps the fault off" \
  inject 2 'countdown did not start' net.partition --with from=b
inside a 'umount /usr/local/sbin'
check "a kill" inject 0 undone node.power-off

hold node.freeze
check "the node's process is stopped" is_frozen
kill -TERM $harness
wait $harness
check "and goes on" fails is_frozen

for step in kill:b kill:c start:c start:b; do docker "${step%:*}" -- "k3d-demo-${step#*:}"; done
hold net.partition --with from=b
check "it hits b at its new address" fails reaches b
check "and spares c, which has the old one" reaches c
check "heartbeats put the dead-man off" fails eventually 25 reaches b
kill -KILL $harness "$(pgrep -f "keeper.*$(basename "$(readlink -f runs/latest)")")"
wait $harness 2>/dev/null
check "without the harness, the dead-man undoes it" eventually 60 inside a 'grep "undone by its dead-man" /run/ernstfall.log'
check "b answers again" reaches b
check "heal finds nothing left" says 0 clean heal runs/latest
finish
