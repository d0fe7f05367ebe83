# shellcheck shell=bash disable=SC2154 # the test sets cluster, output, runs and result
# nights: what a night says about the standby, and that it disturbs nothing.

answers() { # STATUS PATTERN COMMAND...: on its first screen
  local log=$output/$3-$EPOCHSECONDS
  "$program" lab exec --lab "$lab" -- \
    "$program" "${@:3}" --cluster "$cluster" --runs "$runs" --yes >"$log.txt" 2>"$log.log"
  [ $? = "$1" ] && head -n 24 "$log.txt" | tr -s '\n ' ' ' | grep -qE -- "$2" && return
  tail -n 40 "$log.log" "$log.txt" >&3
  return 1
}
nothing_is_left() {
  on_node load 'kubectl get pods,netpol,priorityclass -A >/tmp/all && ! grep ernstfall /tmp/all' &&
    not_seen mirror 'pgrep -f "listen[.]pl"'
}
night_says() { # STATUS PATTERN
  check "the night says: $2" answers "$1" "$2" night || return
  check "users notice nothing" json_has "$result" '.rto.outage_observed == false' .rto
  check "and nothing is left" nothing_is_left
}

good_nights() { for _ in $(seq "$1"); do night_says 0 '(GOOD|AT RISK).*reached from the ingress'; done; }
