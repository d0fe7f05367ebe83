#!/usr/bin/env bash
# second_month_test: the steps of a plan on owner-k3s, behind firewalls and from the file of `init`.
# usage: second_month_test PROGRAM [--lab NAME --output FOLDER] CASE...
#   first:  firewall_refuses  allow_pods  scan_refuses  take
#   or:     allow_pods  take_old  sweep_finds_empty_folder  renew
#   then:   "sweep NAME [TRIES LENGTHS]"  every_kind_of_volume  conditions_are_watched
#           "reload_firewall NODE..."  "reinstall_libc NODE..."  "restart_units NODE..."  power_cut
# drbd-reactor promotes if ERNSTFALL_DRBD9 and ERNSTFALL_DRBD_REACTOR are set, otherwise Pacemaker.
# shellcheck disable=SC2016 # the nodes' variables
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/owner_k3s/small_machine.sh"
. "$top/tests/e2e/owner_k3s/upkeep.sh"
. "$top/tests/e2e/owner_k3s/volumes.sh"
need_kubernetes
first_on_the_processors
release_120=0dd2c602
[[ " $* " != *" take_old "* ]] || need_release $release_120
if [[ " $* " = *" sweep_finds_empty_folder "* && -z ${ERNSTFALL_DRBD_REACTOR:-} ]]; then
  say "skipped: set ERNSTFALL_DRBD9 and ERNSTFALL_DRBD_REACTOR"
  exit 77
fi
topology=$work/topology.yaml
for_pacemaker='corosync, corosync-qdevice, corosync-qnetd, pacemaker, pacemaker-cli-utils, sbd'
hardened "$top/lab/topologies/owner-k3s.yaml" mirror:ufw dash:ufw |
  sed "s/^archive: \[/&$for_pacemaker, /" >"$topology"
bring_lab_up
output=${output:-$work}
cluster=$output/cluster.yaml steps=$output/plan/files result=$output/runs/latest/result.json
. "$top/tests/e2e/owner_k3s/from_init.sh"

complaints() {
  run_check
  jq -r '.rules[] | select(.state == "found" and .severity != "notice") | .rule' "$work/check.json"
}
has_no_new_complaint() { ! complaints | grep -vxFf "$output/complaints-before" >&3; }

write_cluster_file() {
  leave_search_out
  init_as_owner || return
  # A short cut of a Primary that may be reset has no safe moment.
  set_guard lose_unflushed_writes true
  complaints >"$output/complaints-before"
}

firewall_refuses() {
  check "a plan's files" plan --only durable-uploads || return
  check "the step refuses behind the firewall" step_ends_with 1 durable-uploads apply
  check "with the rule to add" step_said 'prod .*ip saddr 10.42.0.0/16 tcp dport 19200 accept'
  check "before any change" not_seen prod 'ls -d /var/lib/ernstfall-remedies/durable-uploads'
  allow_pods_on_prod
  check "it refuses for the standby's, too" step_ends_with 1 durable-uploads apply
  check "with the rule to add" step_said "mirror .*$rule_for_ufw"
}
rule_for_ufw='ufw allow proto tcp from 10.42.0.0/16 to any port 19200'
allow_pods_on_prod() {
  local rule='ip saddr 10.42.0.0/16 tcp dport 19200 accept'
  plant prod "nft add rule inet filter input $rule && sed -i '/iifname/a $rule' /etc/nftables.conf"
}
allow_pods() {
  allow_pods_on_prod
  plant mirror "$rule_for_ufw"
}

# The paused Deployment keeps its pod.
scan_refuses() {
  check "a plan's files" plan --only durable-uploads || return
  plant load 'kubectl rollout pause deployment/cloud &&
    kubectl set env deployment/cloud POSTPROCESSING_STEPS=virusscan'
  check "the step refuses beside a virus scan" step_ends_with 1 durable-uploads apply
  check "and names it" step_said 'postprocessing has virusscan'
  plant load 'kubectl set env deployment/cloud POSTPROCESSING_STEPS- &&
    kubectl rollout resume deployment/cloud'
}

take() {
  check "a plan's files" plan && take_listed || return
  check "check is content with the steps" eventually 120 ha_findings_are
  check "and has no warning that they caused" has_no_new_complaint
  check "the Ingress names the address that moves" on_node load \
    "kubectl get ingress cloud -o jsonpath={..ip} | grep -xF $address"
}

take_old() {
  check "the files of release 1.2.0" plan_of_release $release_120 && take_listed || return
  check "check calls them outdated" eventually 120 ha_findings_are ha.old-steps
}

service_containers() { node load 'kubectl get pods -l app=cloud -o jsonpath={..containerID}'; }
renew() {
  local before
  before=$(service_containers)
  take || return
  check "the service's container has run throughout" test "$(service_containers)" = "$before"
}

run_scenario() { # NAME [SED-SCRIPT]
  sed "${2:-}" "$top/scenarios/$1.yaml" | for_this_machine >"$work/$1.yaml"
  check "$1 is conclusive" ends_with_a_result "$output/runs" "$output/$1-$EPOCHSECONDS.log" \
    ernstfall run "$work/$1.yaml" --cluster "$cluster" --runs "$output/runs" --yes
}
verdict_of_check() { # NAME
  jq -r --arg name "$1" '.checks[] | select(.name == $name) | .verdict' "$result"
}

sweep_finds_empty_folder() {
  run_scenario sweep-prod || return
  check "the sweep fails" json_has "$result" '.verdict == "violated"' .why
  check "because the service ran off its volume" test "$(verdict_of_check on-volume)" = fail
}

sweep() { # NAME [TRIES LENGTHS]
  local change=''
  [ $# = 1 ] || change="s/sweep: .*}/sweep: $3, tries: $2}/"
  run_scenario "$1" "$change" || return
  check "each cut ends by itself, and nothing is lost" json_has "$result" \
    '.verdict == "pass" and .rpo.acknowledged > 0 and .rpo.lost == 0' .why
  check "the service never ran off its volume" test "$(verdict_of_check on-volume)" = pass
  nothing_is_beside_the_volume
}

power_cut() {
  run_scenario kill-prod 's/hold: 45s/hold: 90s/' || return
  check "it ends by itself, and nothing is lost" json_has "$result" \
    '.rto.recovered_by == "itself" and .rpo.acknowledged > 0 and .rpo.lost == 0' .why
  check "the service never ran off its volume" test "$(verdict_of_check on-volume)" = pass
}

conditions_are_watched() {
  plant mirror 'echo "# mine" >>/etc/flush-proxy/haproxy.cfg'
  plant load 'kubectl rollout pause deployment/cloud &&
    kubectl set env deployment/cloud OC_ASYNC_UPLOADS- &&
    kubectl run search --image none --port 9200 \
      --overrides "{\"spec\": {\"schedulerName\": \"none\"}}"'
  run_check
  check "check names a file that was changed" check_found ha.changed-steps haproxy.cfg
  check "a setting that was lost" check_found ha.step-conditions OC_ASYNC_UPLOADS
  check "and a later pod on the service's port" check_found ha.step-conditions default/search
  plant load 'kubectl delete pod search &&
    kubectl set env deployment/cloud OC_ASYNC_UPLOADS=false &&
    kubectl rollout resume deployment/cloud'
  check "the step renews the file" step durable-uploads apply
  check "and check is content" eventually 60 ha_findings_are
}

[ -e "$cluster" ] || write_cluster_file || exit 1
for case in "$@"; do $case || break; done
finish
