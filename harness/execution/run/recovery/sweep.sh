#!/bin/sh
# sweep: removes whatever has a mark of ours.

export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/bin/aux
. ../../../foundation/node_scripts/net_lists.sh
did() { printf 'done %s\n' "$*"; }
could_not() { printf 'problem %s\n' "$*"; }
# A fault's mark is eight hex digits. Nights that begin on this node keep their runs in /var/lib/ernstfall, and have a timer.
mark=$(printf '[0-9a-f]%.0s' 1 2 3 4 5 6 7 8)
for keep in /run/ernstfall/* /var/lib/ernstfall/$mark; do
  [ -d "$keep" ] || continue
  token=${keep##*/}
  if [ -f "$keep/fire" ]; then
    if sh "$keep/fire" </dev/null >/dev/null 2>&1; then did "fault $token undone"; else could_not "the undo of fault $token failed ($keep)"; fi
  else
    # Arming was interrupted: nothing had been applied yet.
    systemctl stop "ernstfall-$token.timer" 2>/dev/null
    rm -rf "$keep" && did "what was left of arming fault $token removed"
  fi
done
rmdir /run/ernstfall /var/lib/ernstfall 2>/dev/null
for unit in $(systemctl list-units 'ernstfall-*' --all --plain --no-legend --no-pager 2>/dev/null | awk '$1 !~ /^ernstfall-night@/ {print $1}'); do
  # A dead-man that still waits has its files, and so was fired above; this one can do nothing any more.
  systemctl stop "$unit" 2>/dev/null; systemctl reset-failed "$unit" 2>/dev/null
  if systemctl is-active --quiet "$unit"; then could_not "unit $unit"; else did "unit $unit stopped"; fi
done
for unit in /etc/systemd/system/ernstfall-$mark*; do
  [ -e "$unit" ] || continue
  rm -f "/etc/systemd/system/multi-user.target.wants/${unit##*/}" "$unit" && did "$unit removed"
done
nft_list list tables | awk '$3 ~ /^ernstfall_/ {print $2, $3}' | while read -r family table; do
  if nft delete table "$family" "$table"; then did "nft table $table deleted"; else could_not "nft table $table"; fi
done
# Their cookie begins with "ernstfall", in hex digits.
tc_show qdisc show | awk '$2 == "clsact" {print $5}' | while read -r dev; do
  for side in ingress egress; do
    tc_show filter show dev "$dev" $side | awk '$1 == "filter" {for (i = 1; i < NF; i++) if ($i == "pref") pref = $(i + 1)} $1 == "cookie" && $2 ~ /^65726e737466616c6c/ {print pref}' |
      sort -u | while read -r pref; do
        if tc filter del dev "$dev" $side pref "$pref"; then did "filter $pref on $dev deleted"; else could_not "filter $pref on $dev"; fi
      done
  done
done
for link in $(! command -v ip >/dev/null || must_say ip -o link show | sed -n 's/^[0-9]*: \(ef[0-9a-f]\{8\}[io]\)[:@].*/\1/p'); do
  if ip link del "$link"; then did "link $link deleted"; else could_not "link $link"; fi
done
awk '$1 ~ "^/dev/" {print $2}' /proc/mounts | sort -u | while read -r mount; do
  for file in "$mount"/.ernstfall-*; do
    [ -e "$file" ] || continue
    if command rm -rf "$file"; then did "$file removed"; else could_not "$file"; fi
  done
done
exit 0
