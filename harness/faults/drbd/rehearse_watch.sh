#!/bin/sh
# rehearse_watch KEEP RESOURCE SECONDS TIME_SCALE ADDRESS...: ends a rehearsal without the harness, which may have died with
# the Primary. SECONDS is 0 where replication does not pause.
keep=$1 res=$2 seconds=$3 time_scale=$4
shift 4
tick() { IFS=. read -r now _ </proc/uptime; }
answers() { ping -q -c 1 -w $((3 * time_scale)) "$1" >/dev/null 2>&1; }
end() {
  [ -e "$keep/over" ] || echo "$1" >"$keep/over"
  exec sh "$keep/undo"
}

tick
limit=$((now + seconds))
# A firewall may drop every ping.
peers=$(for address; do if answers "$address"; then echo "$address"; fi & done; wait)
while [ -d "$keep" ] && [ ! -e "$keep/over" ]; do
  tick
  [ "$seconds" = 0 ] || [ "$now" -lt "$limit" ] || end "replication may pause for $seconds s at most (pause_max)"
  case $(drbdsetup events2 --now "$res") in *"resource name:$res role:Secondary"*) ;; *) end "this node is no longer a standby" ;; esac
  for address in $peers; do answers "$address" || end "the peer $address stopped answering"; done
  sleep 1
done
