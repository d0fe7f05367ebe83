#!/usr/bin/env bash
# flush_proxy_test: the proxy of the step durable-uploads, with real HAProxy, nftables and ext4, in namespaces of its own.
set -uo pipefail
PATH=$PATH:/usr/sbin
if [ $$ != 1 ]; then
  [ "$(id -u)" = 0 ] && losetup --find >/dev/null && unshare --net nft 'table ip any { chain any { fib daddr type local socket wildcard 1; }; }' 2>/dev/null ||
    { echo 'skipped: it needs root, a loop device and nftables'; exit 77; }
  exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" "$@"
fi
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
volume=$work/volume pod=10.42.0.2 node=192.0.2.1 cluster_address=10.43.0.9 proxy_user=64321
trap 'umount -l "$volume"; rm -rf "$work"' EXIT
touch "$work/said"

join() { # NAMESPACE ADDRESS GATEWAY
  ip netns add "$1"
  ip link add "$1" up type veth peer eth0 netns "$1"
  printf '%s\n' 'link set lo up' 'link set eth0 up' "address add $2/24 dev eth0" "route add default via $3" | ip -n "$1" -batch -
}
make_node() {
  mount -t tmpfs run /run
  sysctl -qw net.ipv4.ip_forward=1
  ip link set lo up
  ip link add cni0 up type bridge
  ip address add 10.42.0.1/24 dev cni0
  join pod $pod 10.42.0.1 && ip link set pod master cni0
  join neighbour 10.42.0.3 10.42.0.1 && ip link set neighbour master cni0
  join ingress 192.0.2.2 $node && ip address add $node/24 dev ingress
  ip route add 10.43.0.0/16 dev cni0
  for hook in prerouting output; do
    nft "table ip kube { chain $hook { type nat hook $hook priority -100; ip daddr $cluster_address tcp dport 80 dnat to $pod:9200; }; }"
  done
  mkdir "$volume"
  mkfs.ext4 -q "$work/disk" 64M >/dev/null
  mount -o loop,commit=600 "$work/disk" "$volume"
  ip netns exec pod perl "$top/tests/mocks/writing_service.pl" "$volume" &
  perl "$top/tests/mocks/writing_service.pl" "$volume" &
  on_the_node=$!
}
start_proxy() { # FLUSH-TIMEOUT-S
  FLUSH_NODE=prod FLUSH_FOLDER=$work FLUSH_PORT=19200 FLUSH_SOCKET=$work/socket FLUSH_TIMEOUT_S=$1 FLUSH_SILENT_STREAM=1s \
    setpriv --reuid $proxy_user haproxy -db -f "$work/haproxy.cfg" 2>>"$work/proxy.log" &
  proxy=$!
  await ask ingress $pod:9200/
}
take_step() {
  chmod 755 "$work"
  install -m 644 "$top"/remedies/durable-uploads/{haproxy.cfg,flush.lua,rules.nft} "$work"
  printf 'define %s\n' 'port = 9200' 'proxy_port = 19200' "exempt_users = { $proxy_user }" \
    'own_nodes = { 127.0.0.1 }' "cluster_addresses = { $cluster_address . 80 }" >"$work/settings.nft"
  ends_with 0 nft --includepath "$work" --file "$work/rules.nft"
  sh "$top/remedies/durable-uploads/keep-rules" "$work" &
  perl "$top/remedies/durable-uploads/flush-volume" "$volume" "$work/socket" 2>>"$work/proxy.log" &
  flusher=$!
  await test -S "$work/socket"
  start_proxy 60
}

ask() { ip netns exec "$1" curl -fsSi -m 60 --noproxy '*' "${@:3}" "http://$2"; } # NAMESPACE ADDRESS/NAME CURL-OPTION...
store() { ask ingress "$pod:9200/$1" -X PUT -d "content of $1" "${@:2}"; }        # NAME CURL-OPTION...
# A copy of the disk lacks what is only in the page cache, as the disk does after a power cut.
survives() { # NAME
  cp "$work/disk" "$work/after-cut"
  e2fsck -fy "$work/after-cut" >/dev/null 2>&1
  [ "$(debugfs -R "cat /$1" "$work/after-cut" 2>/dev/null)" = "content of $1" ]
}
is_flushed() { ends_with 0 "$@"; said 'x-flush-proxy: flushed'; } # COMMAND...
is_refused() { ends_with 22 "$@"; said 'error: 503'; }            # COMMAND...
are_waiting() { [ "$(ss -Hxl src "$work/socket" | awk '{print $3}')" = "$1" ]; }
commits() { awk 'NR == 1 {print $1}' "/proc/fs/jbd2/$(basename "$(findmnt -no SOURCE "$volume")")"-*/info; }
begin_slowly() { # NAME CURL-OPTION...: sets slow
  touch "$work/$1"
  store "$1" -H "X-Wait: $work/$1" "${@:2}" >"$work/slow" 2>&1 &
  slow=$!
  await test -d "$work/$1.arrived"
}
end_slowly() { rm "$work/$1"; wait $slow; local status=$?; cat "$work/slow"; return $status; } # NAME

make_node
await ask ingress $pod:9200/
ends_with 0 store unprotected
! survives unprotected || wrong "without the proxy a write survives too, so this test shows nothing"
take_step

is_flushed store protected
survives protected || wrong "an acknowledged write is lost"
for method in POST PATCH MOVE COPY MKCOL DELETE PROPPATCH LOCK; do is_flushed ask ingress $pod:9200/any -X $method; done
begin_slowly late -H 'X-Early: yes'
is_flushed end_slowly late
survives late || wrong "what is written after the status is lost"

# A request that the service makes for one that is held needs no flush of its own, unless another node holds that one.
said 'baggage: flush-proxy=prod'
ends_with 0 store nested -H 'baggage: other=1,flush-proxy=prod'; said 'x-flush-proxy: passed'
is_flushed store relayed -H 'baggage: flush-proxy=mirror'

# Every way in.
is_flushed ask ingress $node:9200/any -X PUT
is_flushed ask ingress $cluster_address/any -X PUT
is_flushed ask neighbour $cluster_address/any -X PUT
[ ! -e /proc/sys/net/bridge ] || is_flushed ask neighbour $pod:9200/any -X PUT
is_flushed curl -fsSi --noproxy '*' -X PUT http://127.0.0.1:9200/any
ends_with 7 curl -fsS --noproxy '*' -X PUT 'http://[::1]:9200/any'
nft "insert rule ip kube prerouting tcp dport 30200 dnat to $pod:9200"
ends_with 7 ask ingress $node:30200/any -X PUT

# It opens no port: neither its own, nor the service's where nothing listens.
ends_with 7 ask ingress $node:19200/
kill $on_the_node
wait $on_the_node
ends_with 7 ask ingress $node:9200/

# What the service would accept passes.
ends_with 0 ask ingress $pod:9200/ -H "Cookie: $(printf '%060000d' 0)"
ends_with 0 ask ingress $pod:9200/ -H @<(printf 'X-%d: 1\n' {1..300})
ends_with 0 ask ingress $pod:9200/ --request-target '/?name=Grüße'

# A silent event stream is closed, and any other silent answer is not.
begin_slowly patient -X GET -H 'X-Early: yes'
ends_with 18 ask ingress $pod:9200/ -H 'Accept: text/event-stream' -H 'X-Early: yes' -H "X-Wait: $work/patient"
ends_with 0 end_slowly patient

# A body reaches the service before it has ended.
mkfifo "$work/body"
ask ingress $pod:9200/stream -T - -H 'Content-Length: 200000' -H 'Transfer-Encoding:' -H 'Expect:' <"$work/body" >"$work/slow" &
exec 4>"$work/body"
head -c 100000 /dev/zero >&4
await test -s "$volume/stream"
head -c 100000 /dev/zero >&4
exec 4>&-
ends_with 0 wait $!

# While a flush hangs, reads and refusals go on, and the writes that wait share the next one.
kill -STOP $flusher
writers=()
for number in $(seq 20); do store "many$number" >/dev/null & writers+=($!); done
await are_waiting 20
for method in GET OPTIONS PROPFIND REPORT; do ends_with 0 ask ingress $pod:9200/ -X $method; said 'x-flush-proxy: passed'; done
ends_with 22 ask ingress $pod:9200/forbidden -X PUT; said 'error: 403'
before=$(commits)
kill -CONT $flusher
for writer in "${writers[@]}"; do ends_with 0 wait "$writer"; done
[ $(($(commits) - before)) -le 2 ] || wrong "twenty writes took $(($(commits) - before)) commits"
survives many20 || wrong "a write that shared a flush is lost"

# A flush that fails also fails the requests that were under way, whose data it may have lost.
begin_slowly meanwhile
mount -o remount,ro "$volume"
is_refused ask ingress $pod:9200/any -X DELETE
mount -o remount,rw "$volume"
is_refused end_slowly meanwhile
await store afterwards
umount "$volume"
is_refused store astray
mount -o loop "$work/disk" "$volume"
await store afterwards

# A firewall that is reloaded deletes every rule.
nft flush ruleset
await nft list table inet flush_proxy
is_flushed store reloaded

kill $proxy
wait $proxy
ends_with 7 store without_proxy
start_proxy 1
kill -STOP $flusher
is_refused store hanging
kill -KILL $flusher
wait $flusher 2>/dev/null
is_refused store without_flusher
echo "1 passed, 0 failed"
