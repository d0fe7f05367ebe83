#!/usr/bin/env bash
# route_test: the keeper of a routed address and its hook for netcup, against the lab's stand-in, in network namespaces.
# usage: route_test.sh [CASE...]     without cases: all, and then the planted defects
set -euo pipefail
. "$(dirname "$0")/checks.sh"
PATH=$PATH:/usr/sbin:/sbin
alone=(unshare --map-root-user --net --mount --pid --fork --kill-child --mount-proc)
"${alone[@]}" ip link add name left type veth peer name right 2>/dev/null || { echo "skipped: no network namespaces can be made here"; exit 77; }

# The case, the file, the failure that must follow, and how sed changes the file.
defects=(
  'short_cut;route-keeper;a cut of 5 s moves nothing;s/^PATIENCE_S=10/PATIENCE_S=0 TIMEOUT_S=1/; s/ && \[ -n "$compared_at" \]//'
  'service_fails_over;route-keeper;sees the service first;s/has_lasted "$alone_since"/has_lasted "$peer_down_since"/'
  'load_is_lost_and_boots;route-keeper;while load boots;s/patience_s=$START_PATIENCE_S/patience_s=$PATIENCE_S/'
  'long_split;route-keeper;does not move back;s/ && shows_a_split/ \&\& false/'
  'moved_by_hand;route-keeper;last saw the route at itself;s/ && \[ "$peer_down_since" != "$began" \]//'
  'move_arrives_at_a_lost_node;route-keeper;back from the lost node;s/gave_reason_at=$now/:/'
  'refused_move;route-keeper;is retried;s/has_lasted "$asked_at" "$RETRY_S"/false/'
  'api_is_down;route-keeper;the API;s/^  \[ -z "$trouble" \]$/  [ -z "$trouble" ] || exit/'
  'token_expires;route-keeper;before it is needed;s/every_s=$COMPARE_S/every_s=9999/'
  'quiet_day;netcup-route;third server;s/\*) echo neither/*) echo peer/'
  'secrets;netcup-route;no token is in a process list;s/-d client_id=scp/& -H "X: $refresh"/'
  'step;route.sh;undo refuses;s/! name_leads_to_address/true/'
  'refusals;netcup-route;in Vienna;s/^check() {/& return;/'
)

run_case() { # CASE FOLDER [FILE SED-SCRIPT]
  mkdir -p "$2/programs"
  install "$top"/remedies/second-ingress/{route-keeper,netcup-route,route.sh,keepalived.sh} "$2/programs"
  cp "$top"/remedies/{common,network,firewall}.sh "$2"
  cp "$top"/remedies/{{files,outlast,record,actions}.sh,note-for-administrators.txt} "$2/programs"
  [ $# = 2 ] || sed -i "$4" "$2/programs/$3"
  env -i PATH="$PATH" "${alone[@]}" "$top/tests/cli/route/case" "$1" "$2/programs" "$2" >"$2/said" 2>&1
}
passes() { # CASE
  if run_case "$1" "$work/$1"; then echo "ok: $1"; else echo "FAILED: $1" && touch "$work/failed"; fi
  cat "$work/$1/said"
}
is_caught() { # DEFECT
  local name file change failure
  IFS=';' read -r name file failure change <<<"$1"
  if ! run_case "$name" "$work/$name-planted" "$file" "$change" && grep -q "^FAILED: .*$failure" "$work/$name-planted/said"; then
    echo "ok: $name catches its defect"
  else
    echo "FAILED: $name misses $change" && cat "$work/$name-planted/said" && touch "$work/failed"
  fi
}
# The cases mostly wait, so four run at a time.
start() {
  while [ "$(jobs -pr | wc -l)" -ge 4 ]; do wait -n; done
  "$@" &
}

cases=("$@")
[ $# -gt 0 ] || mapfile -t cases < <(sed -n 's/^case_\(.*\)() {$/\1/p' "$top/tests/cli/route/case")
for name in "${cases[@]}"; do start passes "$name"; done
[ $# -gt 0 ] || for defect in "${defects[@]}"; do start is_caught "$defect"; done
wait
[ ! -e "$work/failed" ]
