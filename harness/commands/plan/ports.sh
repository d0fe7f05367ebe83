#!/bin/sh
# ports: the TCP ports on which a node may answer, by a listener or by address translation.
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/net_lists.sh

# A connection would disturb DRBD, which listens without a process, and count against SSH's limits.
listeners() {
  sockets=$($sudo ss -Hltnp) || return
  printf '%s\n' "$sockets" |
    awk '/users:/ && !/"sshd/ && $4 !~ /^(127\.|\[::1\])/ {sub(/.*:/, "", $4); print $4}'
}

translated() {
  { nft_list -n list ruleset; $sudo iptables-save -t nat; } 2>/dev/null |
    grep -iE 'dnat|redirect|KUBE-EXT' |
    grep -oE 'dports? ([0-9,]+|\{[0-9, ]+\})' |
    grep -oE '[0-9]+'
}

ports() {
  translated
  listeners
}

tell ports ports
whole
