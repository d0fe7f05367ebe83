#!/bin/sh
# connect: listens and connects within a pod's network, with the node's own Perl.
. ../../faults/node.sh

find_network() { # ADDRESS, or nothing for the node's own: sets $network
  need perl perl-base
  network=/proc/$$/ns/net
  [ -n "$1" ] || return 0
  for pid in $(network_pids); do
    network=/proc/$pid/ns/net
    nsenter --net="$network" ip -o address show 2>/dev/null | grep -qF " $1/" && return
  done
  no "no pod has the address $1 here"
}

# The undo of the copy stops units of this name.
listen_in_pod() { # ADDRESS PORT...
  find_network "$1"
  cat >"/run/$mark/listen.pl" <<'EOF'
. ./listen.pl
EOF
  systemd-run --quiet --collect --unit="$mark-service-listen-$pid" --property=Type=forking \
    nsenter --net="$network" perl "/run/$mark/listen.pl" "$mark" "$@" ||
    no "nothing can listen in the test pod"
}

# K3s lets everything through until it has written the rules for a new pod. Other controllers are
# done before the pod has its address, and leave no such trace.
await_policies() { # ADDRESS
  for _ in $(seq $((5 * time_scale))); do
    { iptables-save; nft list ruleset; } 2>/dev/null | grep KUBE-POD-FW | grep -qwF "$1" && return
    sleep 1
  done
}

try_connection() { # FROM-ADDRESS, then the last four arguments of connect.pl
  find_network "$1"
  shift
  nsenter --net="$network" perl - "$mark" $((2 * time_scale)) "$@" <<'EOF'
. ./connect.pl
EOF
}

ports_on_copy() {
  nsenter --net="/run/$mark/net" ss -Hltn 2>/dev/null |
    awk '$4 !~ /^(127\.|\[::1\])/ {sub(/.*:/, "", $4); print $4}' | sort -nu | head -n 5
}
published_ports() { # ENGINE CONTAINER...
  engine=$1
  shift
  for name; do "$engine" port "$name"; done | sed -n 's|.*/tcp .*:||p' | sort -u
}
