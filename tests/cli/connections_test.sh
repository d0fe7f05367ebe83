#!/usr/bin/env bash
# connections_test: a rehearsal's listener and client, in a private network with planted firewalls.
set -uo pipefail
if [ "${1:-}" != inside ]; then
  private=(unshare --map-root-user --net --pid --mount-proc --fork --kill-child)
  "${private[@]}" nft add table ip any || { echo "skipped: no private network with nft"; exit 77; }
  exec "${private[@]}" "$0" inside
fi
cd "$(dirname "$0")/../../harness/execution/rehearsal/way" || exit
ip link set lo up mtu 1450
perl listen.pl mark 127.0.0.2 9200
status=0

says() { # PATTERN RULE KIND PORT
  local said
  nft "flush ruleset; add table ip planted
    add chain ip planted in { type filter hook input priority 0; }
    add rule ip planted in $2"
  said=$(perl connect.pl mark 2 "$3" 127.0.0.2 "$4" '')
  [[ $said =~ $1 ]] && return
  echo "FAILED: $3 to port $4 with \"$2\" says \"$said\", expected $1"
  status=1
}

says '^works$' accept echo 9200
says '^no answer within' drop echo 9200
says 'check the MTU' 'meta length gt 1280 drop' echo 9200
says 'check the MTU' 'tcp sport 9200 meta length gt 1280 drop' echo 9200
says 'refused' accept open 9201
says '^works$' accept knock 9201
says 'a firewall rejects' 'tcp dport 9201 reject' knock 9201
says 'DNS' accept dns 53

# The private process namespace ends these jobs with the test.
unshare --net sleep 300 &
pod=$!
while [ /proc/$pod/ns/net -ef /proc/$$/ns/net ]; do :; done
(
  . ../../faults/node.sh 00000000
  for _ in $(seq 300); do
    for pause in $(seq 20); do sleep "0.0$((pause % 10))" & done
    grep -qx $pod <<<"$(network_pids)" || no "FAILED: a pod's network is missed while processes end"
  done
) || status=1
exit $status
