#!/bin/sh
# shape: leads packets through a device of our own, whose queue does the harm.
. ./tc.sh
. ./measure.sh

inner=$7 queue=$8 # words of `tc qdisc`; the inner one may be empty
# Behind everyone else's filters, which count upwards from 1 or downwards from 49152.
pref=$((61440 + 0x$token % 1023 * 4))
hooks() { # HOOK LINK
  [ "$direction" = in ] || echo "egress ef${token}o"
  [ "$direction" = out ] || echo "ingress ef${token}i"
}
# Everyone: where packets leave the machine. A bridge or a tunnel on top would see them twice.
outermost() {
  { for d in $(links up); do [ ! -e "/sys/class/net/$d/device" ] || echo "$d"; done; links up type vlan; } | grep . ||
    links up | grep -v '^veth' | grep -vxF "$(inner_links)"
}
devices() {
  for peer in $peers; do
    if [ "$peer" = any ]; then outermost; else device_to "$peer"; fi
  done | sort -u
}

ready() {
  need tc iproute2
  need ip iproute2
  need ping iputils-ping
  need modprobe kmod
  [ "$ports" = any ] || need bash bash
  kernel_has ifb cls_flower act_mirred act_gact sch_ingress "sch_${queue%% *}" ${inner:+"sch_${inner%% *}"}
  for peer in $peers; do
    [ "$peer" = any ] && continue
    [ "$(device_to "$peer")" != lo ] || no "$peer is an address of this node"
  done
  found=$(devices)
  [ -n "$found" ] || no "there is no route to $peers, or no network device is up"
  for device in $found; do
    no_ingress_qdisc "$device"
    for hook in egress ingress; do
      # Those of our other faults are about other packets.
      used=$(tc_show filter show dev "$device" $hook | awk -v from="$pref" -v any="${cookie%"$token"}" '
        $1 == "filter" {for (i = 1; i < NF; i++) if ($i == "pref") {pref = $(i + 1); seen[pref]}}
        $1 == "cookie" && index($2, any) == 1 {ours[pref]}
        END {for (pref in seen) if (pref + 0 >= from && !(pref in ours)) {print pref; exit}}')
      [ -z "$used" ] || no "$device has a filter of somebody else's at $hook pref $used, where ours would be or behind it"
      # Packets that come back from our device do not pass these.
      ! nft_list list ruleset | grep -q "hook $hook device.*$device\b" ||
        no "$device has nft rules at its own $hook hook; they would be passed by"
    done
  done
  can_measure
}

apply() {
  begin
  lock_node
  measure_before
  devices >"$keep/devices"
  if [ ! -d /sys/module/ifb ]; then
    : >"$keep/loaded-ifb"
    modprobe ifb numifbs=0 || no "the kernel module ifb cannot be loaded"
  fi
  hooks >"$keep/hooks"
  while read -r hook link; do
    ip link add "$link" type ifb || no "no device $link can be made"
    # Nothing but what we lead through it: no packets of its own.
    ip link set "$link" addrgenmode none 2>/dev/null
    echo 1 2>/dev/null >"/proc/sys/net/ipv6/conf/$link/disable_ipv6"
    tc qdisc add dev "$link" root handle 1: $queue || no "tc does not take the queue: $queue"
    [ -z "$inner" ] || tc qdisc add dev "$link" parent 1:1 handle 2: $inner || no "tc does not take the queue: $inner"
    ip link set "$link" up || no "$link does not come up"
    while read -r device; do
      need_clsact "$device"
      filters "$device" "$hook" mirred egress redirect dev "$link" | tc -batch - || no "tc does not take the filters on $device"
    done <"$keep/devices"
  done <"$keep/hooks"
}

confirm() { measure; }

undo() {
  lock_node
  remove_filters
  for link in "ef${token}o" "ef${token}i"; do
    [ ! -e "/sys/class/net/$link" ] || ip link del "$link" || no "$link cannot be deleted"
  done
  # In any network namespace: unloading the module would take other people's devices with it.
  in_use() {
    [ -n "$(must ip -o link show type ifb)" ] && return 0
    for name in $(must ip netns list | awk '{print $1}'); do
      [ -z "$(must_unless 'open network namespace' ip -n "$name" -o link show type ifb)" ] || return 0
    done
    for pid in $(network_pids); do
      [ -z "$(must_unless 'No such' nsenter -t "$pid" -n ip -o link show type ifb)" ] || return 0
    done
    fail_if_any_has
    return 1
  }
  if [ -e "$keep/loaded-ifb" ]; then
    hand_over loaded-ifb '' || in_use || [ ! -d /sys/module/ifb ] || modprobe -r ifb || no "the module ifb cannot be unloaded"
    rm -f "$keep/loaded-ifb"
  fi
  rm -f "$keep/devices"
}

undone() {
  no_filters
  for link in "ef${token}o" "ef${token}i"; do [ ! -e "/sys/class/net/$link" ] || no "$link is still there"; done
  [ ! -e "$keep/loaded-ifb" ] || no "the module ifb is still loaded"
  say "no filter and no device of ours is left"
}
