#!/bin/sh
# counters: what this node has done since its boot, as lines of "KIND NAME NUMBER...". Only reads.
export LC_ALL=C
. ../../foundation/node_scripts/checked.sh
awk '{print "time s", $1}' /proc/uptime
# Time that the hypervisor took away counts as busy: the node could not have used it.
awk '$1 == "cpu" {printf "processor ticks %.0f %.0f\n", $2 + $3 + $4 + $7 + $8 + $9, $5 + $6}' /proc/stat
awk '/^Mem(Total|Available):/ {all = all " " $2} END {print "memory kB" all}' /proc/meminfo
# Only real disks and cards: DRBD is busy while it waits for the line, and a pod's traffic would count twice.
for disk in /sys/block/*; do
  [ ! -e "$disk/device" ] || { read -r _ _ _ _ _ _ _ _ _ busy_ms _ <"$disk/stat" && echo "disk ${disk##*/} $busy_ms"; }
done
for card in /sys/class/net/*; do
  [ -e "$card/device" ] || continue
  read -r received <"$card/statistics/rx_bytes"
  read -r sent <"$card/statistics/tx_bytes"
  read -r megabits 2>/dev/null <"$card/speed" || megabits=0
  echo "card ${card##*/} $received $sent $megabits"
done
