#!/bin/sh
# hold: keeps requests from a node and its answers from users, who retry after silence. The service
# may listen anywhere or behind a tunnel, so all TCP is dropped except that of the cluster itself.
# The arguments are those of scope.sh, for everybody.
# shellcheck disable=SC2046 # lists are split into words
. ./tc.sh
. ../drbd/replicated.sh

# BGP, pcsd, etcd, Pacemaker Remote, LINSTOR, qnetd, the Kubernetes API, node_exporter, RKE2 and the
# kubelet.
cluster_ports='179 2224 2379 2380 3121 3366 3367 5403 6443 9100 9345 10250'
# QUIC, and Cloudflare's tunnel.
answers_by_udp='443 7844'
# After the filters of faults, which a packet that passes here would never reach.
pref=61436

can_ask_drbd() { [ -e /proc/drbd ] && command -v drbdsetup >/dev/null; }
spared_ports() {
  printf '%s\n' $(say "$cluster_ports") $(! can_ask_drbd || drbd_ports all) | sort -un
}
in_braces() { say "{ $(say "$*" | sed 's/ /, /g') }"; }

nft_chain() { # HOOK SIDE-OF-SSH
  say "chain at_$1 { type filter hook $1 priority -305; policy accept;"
  case $1 in
    input) stays_inside iif ;;
    *) stays_inside oif ;;
  esac
  say "tcp $2 $port accept"
  for side in sport dport; do
    say "tcp $side $spared_set accept"
    say "udp $side $udp_set drop"
  done
  say 'meta l4proto tcp drop; }'
}
stays_inside() { # iif|oif
  say "$1 lo accept"
  for link in $inner; do say "${1}name \"$link\" accept"; done
}
# Requests that are forwarded to a pod still reach it, unless they are dropped on the way through.
nft_rules() {
  # Each is worked out once, because on a busy node every process counts against the time limit.
  inner=$(inner_links)
  spared_set=$(in_braces $(spared_ports))
  udp_set=$(in_braces "$answers_by_udp")
  say "table inet $table {"
  nft_chain input dport
  nft_chain postrouting sport
  say 'chain at_forward { type filter hook forward priority -305; policy accept;'
  stays_inside iif
  for side in sport dport; do say "tcp $side $spared_set accept"; done
  say 'meta l4proto tcp drop; }'
  say '}'
}

tc_filter() { # PREF MATCH ACTION
  handle=$((handle + 1))
  say "filter add dev $device $hook protocol $family pref $1 handle $handle" \
    "flower ip_proto $2 action $3 cookie $cookie"
}
tc_filters() { # PREF SIDE-OF-SSH
  tc_filter "$1" "tcp $2 $port" pass
  for side in src_port dst_port; do
    for spared in $spared_ports; do tc_filter "$1" "tcp $side $spared" pass; done
    for quic in $answers_by_udp; do tc_filter $(($1 + 2)) "udp $side $quic" trap; done
  done
  tc_filter $(($1 + 2)) tcp trap
}
tc_rules() {
  handle=$((0x$token % 65536 * 4096)) spared_ports=$(spared_ports)
  for device in $(outer_links); do
    family=ip hook=ingress; tc_filters $pref dst_port
    family=ip hook=egress; tc_filters $pref src_port
    family=ipv6 hook=ingress; tc_filters $((pref + 1)) dst_port
    family=ipv6 hook=egress; tc_filters $((pref + 1)) src_port
  done
}
has_nft() { # Sets $rules.
  command -v nft >/dev/null || return
  rules=$(nft_rules)
  say "$rules" | nft -c -f - 2>/dev/null
}

# Prints a file for each disk that the node reaches by TCP.
network_disk() {
  grep -ls . /sys/class/iscsi_session/*/targetname /sys/block/rbd*/size /sys/block/nbd*/pid
  grep -lsx tcp /sys/class/nvme/*/transport
}

ready() {
  own_kernel
  [ "$(id -u)" = 0 ] || no "we are not root"
  far=$(network_disk | head -n 1)
  [ -z "$far" ] || no "it has a disk on the network (${far%/*}), which would be cut off as well"
  need ip iproute2
  has_nft && return
  need tc "nftables or iproute2"
  kernel_has sch_ingress cls_flower act_gact
  for device in $(outer_links); do no_ingress_qdisc "$device"; done
}

apply() {
  if has_nft; then
    say "$rules" >"$keep/rules"
    begin
    nft -f "$keep/rules" || no "nft does not take the rules"
    return
  fi
  tc_rules >"$keep/rules"
  lock_node
  outer_links >"$keep/devices"
  begin
  for device in $(cat "$keep/devices"); do need_clsact "$device"; done
  tc -batch "$keep/rules" || no "tc does not take the rules"
}

undo() {
  remove_rules
}

undone() {
  no_rules
}
