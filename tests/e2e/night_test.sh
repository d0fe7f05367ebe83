#!/usr/bin/env bash
# night_test: nights on a lab as its user has them: one that finds something, one whose finding is accepted, one that is
# stopped, one that only rehearses, one beside another; who hears of them, and what is remembered.
# usage: night_test PROGRAM [--lab NAME] [--output FOLDER]
#   --lab      a lab that is up, and is left up
#   --output   keep the nights there
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
runs=${output:-$work}/runs

in_lab=("$program" lab exec --lab "$lab" --)
scenarios=(--scenarios "$top/tests/e2e/nights")
night() { # ARGUMENTS...: $night is its folder, $status how it ended
  status=0
  "${in_lab[@]}" sh -c 'echo $$ >"$0"; exec "$@"' "$work/night.pid" "$program" night --cluster "$work/cluster.yaml" \
    "${scenarios[@]}" --runs "$runs" "$@" >"$work/night.out" 2>"$work/night.log" || status=$?
  night=$(find "$runs" -maxdepth 1 -type d -name '*Z-night*' | sort | tail -n 1)
  say "night: exit $status: $(jq -r '.outcome + " " + (.ended_by // "") + " " + .why' "$night/night.json" | head -n 1)"
}
has() { json_has "$night/night.json" "$1"; }
heard() { [ "$(cat "$work"/phone/* 2>/dev/null | grep -c "^$1")" -eq "$2" ]; }
fault_holds() { eventually 300 grep -q '  hold  ' "$work/night.log"; }
serves() { on_node prod 'systemctl is-active apache2.service'; }
runs_made() { find "$runs" -maxdepth 2 -name meta.json | wc -l; }

bring_lab_up
# Its own cluster file, as owners write it, with somebody who is told.
mkdir -p "$work/phone" "$runs"
{
  cat "$files/cluster-plain.yaml"
  printf 'notify:\n  - {kind: command, command: [sh, -c, "cat >%s/$$.txt", sh]}\n' "$work/phone"
} >"$work/cluster.yaml"

check "a dry run touches nothing" "$program" lab exec --lab "$lab" -- "$program" night --cluster "$work/cluster.yaml" \
  --scenarios "$top/tests/e2e/nights" --runs "$runs" --dry-run
check "and leaves nothing" test "$(runs_made)" -eq 0

# While the first night goes on, another one is refused.
(
  fault_holds
  "$program" lab exec --lab "$lab" -- "$program" night --cluster "$work/cluster.yaml" --scenarios "$top/tests/e2e/nights" --runs "$runs" --yes \
    >"$work/second.log" 2>&1
  echo $? >"$work/second.status"
) &
night --yes --metrics "$work"
wait
check "a night that finds something" test $status -eq 1
check "it says what" has '.outcome == "violated" and [.runs[] | {(.scenario): .verdict}] == [{"kill-web": "pass"}, {"pause-web": "violated"}]'
check "its numbers are those of the runs" has "[.runs[].outage_ms.upper] == $(jq -s '[.[].rto.upper_ms]' "$runs"/*-kill-web/result.json "$runs"/*-pause-web/result.json)"
check "a second night at the same time is refused" test "$(cat "$work/second.status")" -eq 69
check "and says why" grep -q 'another nightly run is in progress' "$work/second.log"
check "the owner hears that too" heard 'another nightly run' 1
check "the phone rang once for the finding" heard 'VIOLATED pause-web' 1
check "Prometheus is told" grep -q 'ernstfall_scenario_held{.*scenario="pause-web"} 0' "$work"/ernstfall-*.prom
# The lab's own Prometheus, with what is shipped for it.
put() { on_node "$1" "mkdir -p \$(dirname $3) && echo $(base64 -w0 "$2") | base64 -d >$3"; }
query() { on_node dash "promtool query instant http://localhost:9090 $(printf '%q' "$1") | grep -q ."; }
check "the node exporter has them" put dash "$(echo "$work"/ernstfall-*.prom)" /var/lib/prometheus/node-exporter/ernstfall.prom
check "Prometheus has the alerts" put dash "$top/packaging/prometheus/ernstfall.rules.yaml" /etc/prometheus/ernstfall.rules.yaml
check "both start anew" on_node dash "sed -i 's|--collector.drbd|& --collector.textfile --collector.textfile.directory=/var/lib/prometheus/node-exporter|' /etc/default/prometheus-node-exporter &&
  promtool check config /etc/prometheus/prometheus.yml && systemctl restart prometheus-node-exporter prometheus"
check "the alert fires" eventually 240 query 'ALERTS{alertname="ErnstfallScenarioViolated", scenario="pause-web", alertstate="firing"}'
while read -r expression; do
  # shellcheck disable=SC2016 # Grafana's own variable
  check "the dashboard shows $expression" query "${expression//'$cluster'/.*}"
done < <(jq -r '.panels[].targets[].expr' "$top/packaging/grafana/ernstfall.json")

# The owner accepts what pause-web comes to: the same is no news from now on.
check "what it takes to accept a run can be pasted" eval '"$program" accept "$runs"/*-pause-web --reason "apache may hang" >>"$work/cluster.yaml"'
night --yes --metrics "$work"
check "a night that is no worse than accepted is good" test $status -eq 0
check "its run is what it was, and says why it is no news" has '.outcome == "good" and [.runs[] | select(.scenario == "pause-web") | .verdict, .accepted.state, .accepted.reason] == ["violated", "holds", "apache may hang"]'
check "nobody is told" heard 'VIOLATED pause-web' 1
check "nor is Prometheus alarmed" grep -q 'ernstfall_scenario_held{.*scenario="pause-web"} 1' "$work"/ernstfall-*.prom

# Without --scenarios the rehearsal is added. The owner's own scenarios are next to it.
mkdir "$work/cluster" && cp -r "$top/tests/e2e/nights" "$work/cluster/scenarios"
sed -i 's/^  faults: .*/  faults: weekly/' "$work/cluster.yaml"
scenarios=()
night --yes
scenarios=(--scenarios "$top/tests/e2e/nights")
sed -i 's/^  faults: .*/  faults: nightly/' "$work/cluster.yaml"
check "a night rehearses" has '[.runs[] | .scenario, .rehearsal.could_take_over] == ["rehearsal", true]'
check "and is good" test $status -eq 0
check "but the owner hears what a power cut would lose" heard 'A power cut would lose uploads' 1
check "which leads the night's page" grep -q '^# .*AT RISK' "$night/night.md"
check "and the status page" grep -q '^1[.] A power cut would lose' "$runs/index.md"
cat "$work/cluster.yaml" - >"$work/accepting.yaml" <<'END'
accept_risks:
  - {risk: power-cut, reason: we have a battery, until: 2099-01-01}
END
"${in_lab[@]}" "$program" check --cluster "$work/accepting.yaml" --runs "$runs" >"$work/check.out"
check "once accepted, it stands further down" \
  grep -q '^[*] A power cut would lose.*we have a battery' "$runs/index.md"
check "and no longer leads" test -z "$(grep '^1[.] A power cut would lose' "$runs/index.md")"
check "faults have had their turn this week" has '[.passed_over[].reason] == ["not-due", "not-due"]'

# Stopped while a fault holds. The one whose proof is older would be next.
before=$(runs_made)
: >"$work/night.log" # the first night's has a fault that holds, too
(
  fault_holds
  kill -INT "$(cat "$work/night.pid")"
) &
night --yes
wait
check "a night that was stopped" test $status -eq 130
check "its run is kept, and nothing began after it" has '.ended_by == "stopped" and (.runs | length) == 1 and [.passed_over[].reason] == ["stopped"]'
check "who stopped it knows" test "$(find "$work/phone" -type f | wc -l)" -eq 3
check "there is no other run" test "$(runs_made)" -eq $((before + 1))
check "the service is back" serves

# Whoever deletes a run keeps its result.
rm -rf "$runs"/*-pause-web
trend() { "$program" trend "$runs" --json >"$work/trend.json" && json_has "$work/trend.json" "$1"; }
check "the trend knows how each scenario stands" trend '[.scenarios[] | {(.scenario): .proof.verdict}] == [{"kill-web": "pass"}, {"pause-web": "violated"}, {"rehearsal": "pass"}]'
check "what the rehearsal measured" trend '.rehearsals[0].rehearsal.mounted_ms > 0'
check "what the faults cost" trend '[.months[].outage_ms] | add > 0'
check "and which nights fell short" trend '[.nights[].ended_by] == ["stopped", null, null, null]'

finish
