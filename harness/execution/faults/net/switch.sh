#!/bin/sh
# switch: puts the rules of a filter there and away, and counts what they threw away.
# Wants $way, $cookie, $table and $keep.
# shellcheck disable=SC2154 # they are of whoever reads this file

on() {
  if [ "$way" = nft ]; then nft -f "$keep/rules"; else tc -batch "$keep/rules"; fi
}
off() {
  if [ "$way" = nft ]; then nft delete table inet "$table"
  else sed 's/^filter add \(.* flower\) .*/filter del \1/' "$keep/rules" | tc -force -batch -; fi
}
counters() { # packets that each rule threw away
  if [ "$way" = nft ]; then
    nft list table inet "$table" | sed -n 's/.*counter packets \([0-9]*\).*/\1/p'
  else
    while read -r device; do for hook in ingress egress; do tc -s filter show dev "$device" $hook; done; done <"$keep/devices" |
      awk -v mark="$cookie" '
        /action order/ {some = / police /}
        $1 == "Sent" {taken = some ? $7 + 0 : $4}
        $1 == "cookie" && $2 == mark {print taken}'
  fi 2>/dev/null
}
