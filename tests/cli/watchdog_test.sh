#!/usr/bin/env bash
# watchdog_test: the changes that promote feed a watchdog that resets the node, and never AMT's.
# shellcheck disable=SC2016 # the variables of the inner shell
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
cd "$work"
mkdir -p bin dev run sys
PATH=$work/bin:$PATH
moved() { sed -E "s#/(dev/[wr]|run/|sys/|etc/|usr/local/)#$work&#g" "$top/remedies/$1"; }
moved hand-over.sh >functions
moved drbd-reactor/feed-watchdog >feed

stand_in add-watchdog 'mkdir -p sys/class/watchdog/watchdog$1
  echo "$2" >sys/class/watchdog/watchdog$1/identity
  ln -sf /dev/null dev/watchdog$1'
stand_in modprobe 'add-watchdog 5 "Software Watchdog"'
stand_in put 'mkdir -p "${1%/*}" && cat >"$1" && chmod "${2:-644}" "$1"'
chosen() { readlink "$(sh -euc '. ./functions; node=prod; find_watchdog sbd.service')"; }

add-watchdog 0 iTCO_wdt
ends_with 0 sh -euc '. ./functions; find_watchdog sbd.service'
said "^$work/dev/watchdog0$"

add-watchdog 0 iamt_wdt
ends_with 0 chosen
said 'no hardware watchdog'
said /dev/watchdog5

add-watchdog 1 iTCO_wdt
ends_with 0 chosen
did_not_say 'no hardware watchdog'
said /dev/watchdog1

# After a boot, the two have changed places.
add-watchdog 0 iTCO_wdt
add-watchdog 1 iamt_wdt
ends_with 0 "$(sed -n 's/^ExecStartPre=//p' etc/systemd/system/sbd.service.d/watchdog-link.conf)"
ends_with 0 readlink dev/resetting-watchdog
said /dev/watchdog0

for refuses in true false; do
  stand_in wdctl "! $refuses"
  rm -f fed
  sh feed fed 2>/dev/null &
  await test -s fed
  is_marked=$(ls run)
  kill $!
  wait $!
  [ "${is_marked:+true}" = "${refuses%false}" ] || wrong "refused: $refuses, mark: $is_marked"
done
echo "6 passed, 0 failed"
