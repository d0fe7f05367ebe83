#!/bin/sh
# tc: filters on the node's devices: which packets they match, and how they are found and removed by their mark.
. ./scope.sh
. ../../../foundation/node_scripts/net_lists.sh

# "ernstfall" and the token: a filter's cookie is a number.
cookie=65726e737466616c6c$token
list_links() { if [ "$*" = up ]; then must_say ip -o link show up; else must ip -o link show "$@"; fi; }
# shellcheck disable=SC2120 # which ones is up to who asks
links() { list_links "$@" | awk -F': ' '{sub(/@.*/, "", $2); print $2}' | grep -Ev '^(lo|ef[0-9a-f]{8}[io])$'; }
# Whether a device is the node's end of a veth pair, as far as sysfs shows; BusyBox's ip cannot tell.
is_veth() ( # DEVICE
  cd "/sys/class/net/$1" || exit
  set -- lower_*
  [ "$(cat type)" = 1 ] && [ ! -e device ] && [ ! -e tun_flags ] && [ ! -e "$1" ] &&
    [ -e uevent ] && ! grep -q DEVTYPE uevent
)
# The devices that lead only to the node's own pods and containers, which a pulled cable leaves alone.
inner_links() {
  uplinks=$({
    default_routes
    for peer in $(asked); do route_to "$peer"; done
  } | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  for link in $(links up | grep -vxF "$uplinks"); do
    if [ -d "/sys/class/net/$link/brif" ]; then
      for member in "/sys/class/net/$link/brif"/*; do
        [ ! -e "$member" ] || is_veth "${member##*/}" || continue 2
      done
      echo "$link"
    # A veth with an address is a link of a node that is itself a container.
    elif is_veth "$link" && [ ! -e "/sys/class/net/$link/master" ] &&
      ! must_unless "not exist|can't find" ip -o addr show dev "$link" | grep -q 'scope global'; then
      echo "$link"
    fi
  done
}
# Where IP itself sends and receives: not what belongs to a bridge or a bond.
ip_links() {
  links up | grep -vxF "$(list_links up | sed -n 's/^[0-9]*: \([^:@]*\).* master .*/\1/p')"
}
outer_links() { ip_links | grep -vxF "$(inner_links)"; }
kernel_has() { # MODULE...
  missing=
  for module; do [ -d "/sys/module/$module" ] || missing="$missing $module"; done
  # shellcheck disable=SC2086 # words
  if [ -z "$missing" ] || modprobe -n -q -a $missing; then return; fi
  for module in $missing; do modprobe -n -q "$module" || no "this kernel has no $module"; done
}
# Filters can be nowhere else.
clsact_devices() { tc_show qdisc show | awk '$2 == "clsact" {print $5}'; }
has_clsact() { clsact_devices | grep -qxF -- "$1"; }
# The older kind: where it is, the other direction cannot be had.
no_ingress_qdisc() { ! tc_show qdisc show dev "$1" | grep -q '^qdisc ingress ' || no "$1 has an ingress qdisc of somebody else's"; }
# One at a time on this node: what one fault makes, another may use.
lock_node() { if [ -d "${keep%/*}" ]; then exec 8<"${keep%/*}"; must flock 8; fi; }
need_clsact() { # DEVICE
  has_clsact "$1" && return
  : >"$keep/clsact-$1"
  tc qdisc add dev "$1" clsact || no "$1 takes no clsact qdisc"
}
# $pref of the program: the first of four places of the fault in the order of filters.
# shellcheck disable=SC2154
# Lines of `tc -batch` that do ACTION to the packets of the fault, on their way through one hook.
filters() { # DEVICE HOOK ACTION...
  device=$1 hook=$2 key=dst_ip mine=src_port handle=0
  shift 2
  [ "$hook" = egress ] || key=src_ip mine=dst_port
  filter() { # PROTOCOL PREF MATCH ACTION
    handle=$((handle + 1))
    echo "filter add dev $device $hook protocol $1 pref $2 handle $handle flower $3 action $4 cookie $cookie"
  }
  # Our own SSH connection passes first; neighbour and router discovery as well, as ARP does.
  case $control in
    none) ;;
    *:*) filter ipv6 $((pref + 1)) "ip_proto tcp $key $control $mine $port" pass ;;
    *) filter ip "$pref" "ip_proto tcp $key $control $mine $port" pass ;;
  esac
  case $peers in any | *:*) for type in 133 134 135 136; do filter ipv6 $((pref + 1)) "ip_proto icmpv6 type $type" pass; done ;; esac
  for peer in $peers; do
    match="$key $peer"
    case $peer in any) match='' families='ip ipv6' ;; *:*) families=ipv6 ;; *) families=ip ;; esac
    for family in $families; do
      number=$((pref + 2))
      [ $family = ip ] || number=$((pref + 3))
      if [ "$ports" = any ]; then
        filter $family $number "$match" "$*"
      else
        for some in $(echo "$ports" | tr , ' '); do for transport in tcp udp; do for side in src_port dst_port; do
          filter $family $number "ip_proto $transport $match $side $some" "$*"
        done; done; done
      fi
    done
  done
}
# Protocol, pref and handle of every filter with our mark.
ours() { # DEVICE HOOK
  tc_show filter show dev "$1" "$2" | awk -v mark="$cookie" '
    $1 == "filter" {handle = ""; for (i = 1; i < NF; i++) {if ($i == "protocol") protocol = $(i + 1); if ($i == "pref") pref = $(i + 1); if ($i == "handle") handle = $(i + 1)}}
    $1 == "cookie" && $2 == mark {print protocol, pref, handle}'
}
# To another fault of ours that uses what we made; true when there is one.
hand_over() { # NOTE DEVICE: no device: what only those use that lead packets through queues
  for other in "${keep%/*}"/*; do
    [ "$other" != "$keep" ] && [ -f "$other/devices" ] || continue
    if [ -z "$2" ]; then [ -f "$other/hooks" ]; else grep -qxF "$2" "$other/devices"; fi || continue
    : >"$other/$1" && return 0
  done
  return 1
}
remove_filters() { # and the clsact qdiscs that were added for them, unless somebody else uses them now
  command -v tc >/dev/null || return 0
  for device in $(clsact_devices); do
    for hook in egress ingress; do
      ours "$device" $hook | while read -r protocol number handle; do
        echo "filter del dev $device $hook protocol $protocol pref $number handle $handle flower"
      done
    done
  done | must_unless 'Cannot find device' tc -force -batch -
  for note in "$keep"/clsact-*; do
    [ -e "$note" ] || continue
    device=${note##*/clsact-}
    # Until they are gone it is still ours to remove.
    [ -z "$(ours "$device" egress)$(ours "$device" ingress)" ] || continue
    if has_clsact "$device" && ! hand_over "clsact-$device" "$device" &&
      [ -z "$(tc_show filter show dev "$device" egress)" ] &&
      [ -z "$(tc_show filter show dev "$device" ingress)" ]; then
      fail_if_any_has # somebody's filters may have gone unseen
      tc qdisc del dev "$device" clsact || no "the clsact qdisc of $device cannot be deleted"
    fi
    [ -n "$has_failed" ] || rm -f "$note"
  done
}
no_filters() {
  for device in $(clsact_devices); do
    for hook in egress ingress; do [ -z "$(ours "$device" $hook)" ] || no "$device still has filters of ours at $hook"; done
  done
  for note in "$keep"/clsact-*; do [ ! -e "$note" ] || no "${note##*/} is not undone"; done
}
has_table() { nft_list list tables | grep -qx "table inet $table"; }
# Whether nft or tc was used.
remove_rules() {
  if has_table; then
    nft delete table inet "$table" || no "nft does not delete table $table"
  fi
  lock_node
  remove_filters
  rm -f "$keep/devices"
}
no_rules() {
  ! has_table || no "table $table is still there"
  no_filters
  say "no rule is left"
}
