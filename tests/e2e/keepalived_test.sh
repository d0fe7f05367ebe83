#!/usr/bin/env bash
# keepalived_test: the second ingress with an address that keepalived moves, behind firewalls.
# usage: keepalived_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/owner_k3s/upkeep.sh"
unset ERNSTFALL_OPENCLOUD
topology=$work/topology.yaml
hardened "$top/lab/topologies/homelab.yaml" dash:ufw >"$topology"
echo 'archive: [keepalived]' >>"$topology"
bring_lab_up
cluster=$files/cluster.yaml output=$work steps=$work/plan/files
address=10.77.0.10 plan_options=(--only second-ingress)
entries=("$address" 10.77.0.14)
at_exit() { rm -f "$work/client-runs"; }

holds_address() { on_node "$1" "ip address | grep -F $address/"; } # NODE
is_served() { in_lab curl -fsk -m 4 -o /dev/null "https://$address/status.php"; }

certificate=/etc/ssl/cloud/ingress.pem
node load "cat $certificate" | node dash "install -D -m 600 /dev/stdin $certificate"
check "a plan's files" plan || exit 1
check "the step is taken" step second-ingress apply || exit 1
check "load holds the address" eventually 30 holds_address load
check "and dash does not" not_seen dash "ip address | grep -F $address/"
reload_firewall load dash
plant load 'systemctl stop haproxy'
check "the address leaves an ingress that fails" eventually 30 holds_address dash
check "and serves there" eventually 30 is_served
plant load 'systemctl start haproxy'
check "the step is rolled back" step second-ingress undo
finish
