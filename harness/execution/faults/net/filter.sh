#!/bin/sh
# filter: throws packets away, by an nft table or by filters of tc.
# shellcheck disable=SC2046 # lists are split into words
. ./tc.sh

# A datagram, and a connection, whose answer comes in.
knock() { # PEER PORT
  timeout "$time_scale" bash -c 'echo >"/dev/udp/$1/$2"; exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>/dev/null
}

action=$6 longer=$7 loopback=$8 down=$9 up=${10} bytes_per_s=${12:-0}
size=
[ "$longer" = 0 ] || size="meta length > $longer"
# Between containers, one packet can have 64 KiB.
[ "$bytes_per_s" = 0 ] || size="limit rate over $bytes_per_s bytes/second burst 65536 bytes"
verdicts() { # MATCH: what happens to packets that match
  if [ "$action" = drop ]; then
    echo "$1 $size counter drop"
  else
    echo "$1 meta l4proto tcp $size counter reject with tcp reset"
    echo "$1 $size counter reject"
  fi
}
hits() { # saddr|daddr
  for peer in $peers; do
    case $peer in
      any) match= ;;
      *:*) match="ip6 $1 $peer" ;;
      *) match="ip $1 $peer" ;;
    esac
    if [ "$ports" = any ]; then
      verdicts "$match"
    else
      for side in sport dport; do verdicts "$match meta l4proto { tcp, udp } th $side { $ports }"; done
    fi
  done
}
exempt() { # saddr|daddr sport|dport: our own SSH connection, always the first rule
  case $control in
    none) ;;
    *:*) echo "ip6 $1 $control tcp $2 $port accept" ;;
    *) echo "ip $1 $control tcp $2 $port accept" ;;
  esac
  # Without them that connection would end too, the route with its last advertisement; ARP passes
  # as well.
  echo "icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept"
  # What tells the sender must not be hit by the rules itself.
  if [ "$action" = reject ]; then
    echo "tcp flags & rst == rst accept"
    echo "icmp type destination-unreachable accept"
    echo "icmpv6 type destination-unreachable accept"
  fi
}
# What never leaves the node passes, except where the fault is about local resolvers too.
stays_inside() { # iif|oif
  [ "$loopback" = no ] || return 0
  echo "$1 lo accept"
  for link in $inner; do echo "${1}name \"$link\" accept"; done
}
rules() {
  inner=$(inner_links)
  # Only after NAT is it known that a packet to a service's address goes to a pod on this node.
  last_hook=output
  [ "$peers$ports$action$loopback" != anyanydropno ] || last_hook=postrouting
  echo "table inet $table {"
  if [ "$direction" != out ]; then
    echo "chain in { type filter hook input priority -310; policy accept;"
    exempt saddr dport
    stays_inside iif
    hits saddr
    echo '}'
    echo "chain through_in { type filter hook forward priority -310; policy accept;"
    stays_inside iif
    hits saddr
    echo '}'
  fi
  if [ "$direction" != in ]; then
    echo "chain out { type filter hook $last_hook priority -310; policy accept;"
    exempt daddr sport
    stays_inside oif
    hits daddr
    echo '}'
  fi
  if [ "$direction" != in ] && [ $last_hook = output ]; then
    echo "chain through_out { type filter hook forward priority -310; policy accept;"
    stays_inside oif
    hits daddr
    echo '}'
  fi
  echo '}'
}

# Which of the two does it on this node, and the rules in its own words.
# Before those that lead packets through queues, from where they would not come back to ours.
pref=$((57344 + 0x$token % 1023 * 4))
way() { # nft|tc
  if command -v nft >/dev/null && rules | nft -c -f - 2>/dev/null; then echo nft; else echo tc; fi
}
nft_says() {
  command -v nft >/dev/null || { echo "it is not installed, package nftables"; return; }
  rules | nft -c -f - 2>&1 | sed -n 's/.*Error: //p' | head -n 1
}
devices() {
  if [ "$loopback" = no ]; then outer_links; else echo lo; ip_links; fi
}
ways() {
  [ "$direction" = out ] || echo ingress
  [ "$direction" = in ] || echo egress
}
tc_can() {
  need tc iproute2
  need ip iproute2
  [ "$(id -u)" = 0 ] || no "we are not root"
  [ "$action" = drop ] || no "it can throw packets away, and not tell the sender; mode drop does the first"
  kernel_has sch_ingress cls_flower act_gact $([ "$longer" = 0 ] || echo act_police)
  for device in $(devices); do
    no_ingress_qdisc "$device"
    for hook in $(ways); do
      # The first filter that decides is the last one that sees a packet. Those of our other faults count on that.
      other=$(tc_show filter show dev "$device" "$hook" | awk -v any="${cookie%$token}" '
        $1 == "filter" {for (i = 1; i < NF; i++) if ($i == "pref") {pref = $(i + 1); kind[pref] = $(i + 2)}}
        $1 == "cookie" && index($2, any) == 1 {ours[pref]}
        END {for (pref in kind) if (!(pref in ours)) {print kind[pref], "at pref", pref; exit}}')
      [ -z "$other" ] || no "$device has a filter of somebody else's at $hook ($other): a packet would pass by that one or by ours"
    done
  done
}
tc_rules() {
  for device in $(devices); do
    # Its limit is that of the packet with the header of its device.
    header=0
    case $(cat "/sys/class/net/$device/type") in 1 | 772) header=14 ;; esac
    # With `drop` the sender would be told: ENOBUFS, which no cut cable says. `trap` takes a packet as if it had left.
    verdict="trap"
    [ "$longer" = 0 ] || verdict="police mtu $((longer + header)) conform-exceed drop/continue"
    for hook in $(ways); do filters "$device" "$hook" $verdict; done
  done
}

# $1 control $2 ssh port $3 direction $4 peers $5 ports $6 drop|reject $7 longer than $8 loopback
# $9 down ${10} up (0: down only once) ${11} yes: who is asked has to answer before ${12} bytes a second that pass
ready() {
  if in_docker; then
    [ "$(way)" = nft ] || no "nft cannot do this here ($(nft_says)); use a newer image of K3s"
    # Only a container with a network of its own has one end of a veth pair for its eth0.
    [ "$(cat /sys/class/net/eth0/iflink)" != "$(cat /sys/class/net/eth0/ifindex)" ] && [ ! -e /sys/class/net/docker0 ] ||
      no "the container shares the host's network, and the fault would cut off the host"
  fi
  need ping iputils-ping
  [ "$5" = any ] || need bash bash
  if [ "$(way)" = tc ]; then
    why=$(tc_can 2>&1) || no "nft cannot do this here ($(nft_says)), and tc cannot instead: $why"
  fi
  routed=
  [ "$7" = 0 ] || for peer in $(asked); do
    device=$(device_to "$peer")
    [ -n "$device" ] || continue
    routed=yes
    mtu=$(cat "/sys/class/net/$device/mtu")
    [ "$7" -lt "$mtu" ] || no "no packet to $peer is longer than $7 bytes: the MTU of $device is $mtu"
  done
  [ "$7" = 0 ] || [ -n "$routed" ] || no "there is no route to $4"
  [ "${11}" = no ] || for peer in $(asked); do
    for p in $(echo "$5" | tr ',-' '  '); do
      ! knock "$peer" "$p" || exit 0
    done
  done
  [ "${11}" = no ] || no "nobody of $4 answers on port $5 now: the fault would change nothing"
}

apply() {
  # The process that flaps reads it as well.
  cat >"$keep/switch" <<'EOF'
. ./switch.sh
EOF
  # shellcheck source=switch.sh
  . "$keep/switch"
  way=$(way)
  if [ "$way" = nft ]; then rules; else tc_rules; fi >"$keep/rules"
  echo "$way" >"$keep/way"
  begin
  if [ "$way" = tc ]; then
    lock_node
    devices >"$keep/devices"
    for device in $(cat "$keep/devices"); do need_clsact "$device"; done
  fi
  if [ "$down" = 0 ]; then
    on || no "$way does not take the rules"
    exit 0
  fi
  cat >"$keep/flap" <<'EOF'
way=$1 cookie=$2 table=$3 keep=$4 down=$5 up=$6
. "$keep/switch"
while :; do
  on; sleep "$down"
  counters >>"$keep/hits"
  off
  [ "$up" != 0 ] || break
  sleep "$up"
done
EOF
  systemd-run --quiet --collect --unit="$mark-flap" /bin/sh "$keep/flap" "$way" "$cookie" "$table" "$keep" "$down" "$up" ||
    no "the flapping cannot be started"
}

# Asks for packets of its own, then looks at the counters of the rules: they count what really was
# thrown away, of whatever connection.
confirm() {
  long() { # PEER: the shortest ping that is too long
    case $1 in
      *:*) ping -n -c 1 -W 1 -M "do" -s $((longer - 47)) "$1" ;;
      *) ping -n -c 1 -W 1 -M "do" -s $((longer - 27)) "$1" ;;
    esac >/dev/null 2>&1
  }
  short() { ping -n -c 1 -W 1 "$1" >/dev/null 2>&1; }
  name_servers() {
    cat /etc/resolv.conf /run/systemd/resolve/resolv.conf 2>/dev/null | awk '$1 == "nameserver" {sub(/%.*/, "", $2); print $2; n++} END {if (!n) print "127.0.0.1"}' | sort -u
  }
  # Asks for the name servers of the root.
  resolves() {
    timeout 3 bash -c 'exec 3<>"/dev/udp/$1/53" && printf "\22\64\1\0\0\1\0\0\0\0\0\0\0\0\2\0\1" >&3 && read -r -N 1 -t 2 _ <&3' - "$1" 2>/dev/null
  }
  # shellcheck source=switch.sh
  . "$keep/switch"
  way=$(cat "$keep/way")
  if [ "$up" != 0 ]; then
    systemctl is-active --quiet "$mark-flap.service" || no "the flapping has ended"
  fi
  for peer in $(asked); do
    if [ "$bytes_per_s" != 0 ]; then
      ping -q -c $((bytes_per_s / 20000 + 8)) -i 0.001 -s 60000 -W 1 "$peer" >/dev/null 2>&1
    elif [ "$longer" != 0 ]; then
      ! long "$peer" || no "$peer still answers a ping of $((longer + 1)) bytes"
    elif [ "$ports" != any ]; then
      for p in $(echo "$ports" | tr ',-' '  '); do
        if knock "$peer" "$p" && [ "$down" = 0 ]; then no "$peer still takes a connection on port $p"; fi
      done
    elif short "$peer" && [ "$down" = 0 ]; then
      no "$peer still answers a ping"
    fi
  done
  [ "$loopback" = no ] || for server in $(name_servers); do
    ! resolves "$server" || no "the name server $server still answers"
  done
  n=$({ counters; cat "$keep/hits" 2>/dev/null; } | awk '{n += $1} END {print n + 0}')
  [ "$n" -gt 0 ] || no "the rules have hit no packet"
  say "$n packets thrown away by $way"
}

undo() {
  systemctl stop "$mark-flap.service" 2>/dev/null
  remove_rules
}

undone() {
  ! systemctl is-active --quiet "$mark-flap.service" || no "the flapping goes on"
  no_rules
}
