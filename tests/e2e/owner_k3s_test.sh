#!/usr/bin/env bash
# owner_k3s_test: the steps of a plan on the owner's whole combination, and the same faults before and after them.
# usage: owner_k3s_test PROGRAM [--lab NAME --output FOLDER] CASE...     FOLDER keeps the cluster file, the plan and the runs
#   "take REMEDY..."  "roll_back REMEDY..."  take_all  from_mount_options
#   "upload_times LABEL [video]"  "flush_is_cheap LABEL LABEL"  with_and_without_flush
#   "cuts COUNT lose_nothing|lose_some"  proxy_is_watched  "nights COUNT"
#   "as_it_is FAULT..."  "by_itself FAULT..."     with the faults of scenario_of()
# It runs the programs that ERNSTFALL_K3S, ERNSTFALL_OPENCLOUD, ERNSTFALL_DRBD9 and ERNSTFALL_DRBD_REACTOR name, and stand-ins otherwise.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/owner_k3s/uploads.sh"
. "$top/tests/e2e/owner_k3s/small_machine.sh"
. "$top/tests/e2e/standby/nights.sh"
need_kubernetes
case " $* " in
  *" by_itself "*) [ -n "${ERNSTFALL_DRBD_REACTOR:-}" ] || { say "skipped: set ERNSTFALL_DRBD9 and ERNSTFALL_DRBD_REACTOR"; exit 77; } ;;
esac
first_on_the_processors
topology=owner-k3s
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml steps=$output/plan/files runs=$output/runs
result=$runs/latest/result.json
[ -e "$cluster" ] || sed 's/^  faults: .*/  faults: never/' "$files/cluster.yaml" >"$cluster"
address=10.78.0.10 plan_options=()
# Apache has no TUS.
export WAYS='put move'
user=einstein
! on_node prod 'test -x /usr/local/bin/opencloud' || user=admin WAYS='put tus move'

favour mirror dash

nights() { # COUNT
  leave_search_out || return
  favour prod load
  good_nights "$1"
  favour mirror dash
}

has_promoter() { on_node mirror 'systemctl is-enabled drbd-reactor'; }
entry_address() { if grep -qF $address "$cluster"; then echo $address; else echo 10.77.0.13; fi; }

take() { # REMEDY...
  check "a plan's files" plan --only "$(IFS=,; echo "$*")" && take_listed && is_served_after taken
}
take_all() {
  check "a plan's files" plan --without third-vote && take_listed && is_served_after taken &&
    check "check is content" eventually 180 ha_findings_are
}
is_served_after() { check "users are served" eventually 180 client write put "$1"; } # FILE-NAME
roll_back() { # REMEDY...
  follow "$(printf '%s undo\n' "$@")" && is_served_after rolled-back
}

has_mount_options() { on_node prod 'grep drbd /proc/mounts | grep dirsync'; }
has_flush_proxy() { on_node load 'curl -sI -k https://cloud.lab.test/status.php | grep -i x-flush-proxy'; }
lacks() { ! "$@"; }
from_mount_options() {
  plan_options=(--set durable_by=mount)
  take durable-uploads && check "the volume has the mount options" has_mount_options || return
  plan_options=()
  take durable-uploads || return
  check "the flush proxy has taken their place" has_flush_proxy && check "on prod" lacks has_mount_options
  check "and on mirror" not_seen mirror 'systemctl cat srv-cloud.mount | grep dirsync'
  roll_back durable-uploads || return
  check "its rollback brings them back" has_mount_options && check "without the proxy" lacks has_flush_proxy
  check "and leaves OpenCloud's setting" on_node load 'kubectl set env deployment/cloud --list | grep -x OC_ASYNC_UPLOADS=false'
  take durable-uploads
}

proxy_is_watched() {
  check "check is content" eventually 60 ha_findings_are
  # The restart ends the connections that Traefik keeps, which would go on through the proxy.
  plant prod 'systemctl restart flush-proxy && systemctl stop flush-rules &&
    nft "delete table ip flush_proxy; delete table inet flush_proxy"'
  check "it finds users who get past the proxy" eventually 120 ha_findings_are ha.stopped ha.flush-proxy
  plant prod 'systemctl start flush-rules && nft delete table ip flush_proxy'
  check "rules that are deleted come back, even right after the start" eventually 30 has_flush_proxy
  check "and check is content again" eventually 60 ha_findings_are
}

# Shipped scenarios, with faults that last longer than the cluster needs to get over them.
scenario_of() { # FAULT: prints the file
  local file=$work/$1.yaml shipped=$top/scenarios
  case $1 in
    kill-prod | isolate-prod | freeze-prod) cat "$shipped/$1.yaml" ;;
    kill-load) sed 's/hold: 30s/hold: 60s/' "$shipped/kill-control.yaml" ;;
    reboot-load) sed 's/node.power-off/node.reboot/; s/loses power"$/is rebooted"/; s/the power of {control} is cut, and with it/{control} reboots, and with it/
      s/hold: 30s/hold: 60s/' "$shipped/kill-control.yaml" ;;
    entries-apart) sed 's/{second-ingress}/dash/g' "$top/tests/e2e/owner_k3s/entries-lose-each-other.yaml" ;;
    line-drops) sed 's/tries: 20/tries: 5/; s/20 times/5 times/' "$shipped/sweep-home-link.yaml" ;;
  esac | for_this_machine >"$file"
  echo "$file"
}
run_fault() { # FAULT
  leave_search_out || return
  check "$1 is conclusive" ends_with_a_result "$output/runs" "$output/$1-$EPOCHSECONDS.log" \
    "$program" run "$(scenario_of "$1")" --cluster "$cluster" --runs "$output/runs" || return
  say "$(jq -c '{class, acknowledged: .rpo.acknowledged, lost: .rpo.lost, broken: .rpo.broken} +
    (.rto | {lower_ms, upper_ms, outages, recovered_by, failback_ms: .way_back.upper_ms})' "$result")"
}
as_it_is() { for fault; do run_fault "$fault"; done; }

moves() { grep -c ' router routes ' "$files/hoster/log"; }
may_move() { [ $((EPOCHSECONDS - $(stat -c %Y "$files/hoster/route"))) -gt 300 ] || [ "$(moves)" -le 1 ]; }
by_itself() { # FAULT...
  local fault before allowed_ms
  for fault; do
    allowed_ms=45000
    case $fault in *-load) allowed_ms=55000 && route_to_load ;; esac
    before=$(moves)
    run_fault "$fault" || continue
    check "it ends by itself, and nothing is lost" json_has "$result" \
      '((.rto.outage_observed | not) or .rto.recovered_by == "itself" or .series != null) and .rpo.acknowledged > 0 and .rpo.lost == 0 and .rpo.broken == 0' .why
    check "the run passes" json_has "$result" '.verdict == "pass"' .why
    check "within $allowed_ms ms" json_has "$result" ".series != null or .rto.upper_ms <= $allowed_ms" .why
    case $fault in
      *-load) check "the route has moved once, and not back" test "$(moves) $(<"$files/hoster/route")" = "$((before + 1)) dash" ;;
      *) check "the route has not moved" test "$(moves)" = "$before" ;;
    esac
    check "its node has the address" on_node "$(<"$files/hoster/route")" "ip address | grep -F $address/32"
  done
}
# The owner moves it back, and the hoster's pause passes.
route_to_load() {
  [ "$(<"$files/hoster/route")" != load ] || return 0
  check "the route is given back to load" eventually 330 on_node load "hoster-route take" && eventually 30 grep -qx load "$files/hoster/route"
  eventually 330 may_move
}

[ $# -gt 0 ] || set -- "cuts 1 lose_some" from_mount_options proxy_is_watched "cuts 2 lose_nothing"
for case in "$@"; do $case || break; done
finish
