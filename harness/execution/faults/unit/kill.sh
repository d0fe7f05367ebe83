#!/bin/sh
# kill: every process of a service ends at once.
. ./service.sh

apply() {
  remember
  begin
  systemctl kill --signal=KILL -- "$unit" || no "the processes of $unit cannot be killed"
}

confirm() {
  [ -s "$keep/processes" ] || no "it is not known which processes there were"
  left=$(survivors)
  [ -z "$left" ] || no "not dead: $left"
  say "all $(wc -l <"$keep/processes") processes of before are gone; $unit is $(prop ActiveState) ($(prop SubState))"
}
