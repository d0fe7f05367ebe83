#!/usr/bin/env bash
# k3s_test: every fault of Kubernetes on the lab `owner`, and how runs and kured keep each other off.
# usage: k3s_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
need_kubernetes
first_on_the_processors
topology=owner
unset ERNSTFALL_OPENCLOUD

# kured restarts one node at a time, the one that its DaemonSet's annotation names. Here it runs on no node.
install_kured() {
  on_node load 'kubectl apply -f - <<END
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kured, namespace: kube-system}
spec:
  selector: {matchLabels: {app: kured}}
  template: {metadata: {labels: {app: kured}}, spec: {nodeSelector: {runs: nowhere}, containers: [{name: kured, image: kured}]}}
END'
}
kured="daemonset kured -n kube-system"
kured_lock_has() { on_node load "kubectl get $kured -o 'jsonpath={.metadata.annotations}' | grep -q '$1'"; }
kill_pod() { "$program" run kill-pod --lab "$lab" --runs "$work/kured" --yes >"$work/kured.log" 2>&1; }
a_run_keeps_kured_off() {
  local run seen=yes
  kill_pod &
  run=$!
  eventually 60 kured_lock_has nodeID || seen=no
  wait $run && [ $seen = yes ] && on_node load "annotations=\$(kubectl get $kured -o 'jsonpath={.metadata.annotations}') &&
    case \$annotations in *kured-node-lock*) false ;; esac"
}
kured_keeps_a_run_off() {
  on_node load "kubectl annotate $kured weave.works/kured-node-lock='{\"nodeID\": \"mirror\"}'" && ! kill_pod &&
    grep -q 'kured is restarting node mirror' "$work/kured.log" && on_node load "kubectl annotate $kured weave.works/kured-node-lock-"
}

bring_lab_up
check "kured is there" install_kured
check "kured restarts no node while a run goes on" a_run_keeps_kured_off
check "no run begins while kured restarts a node" kured_keeps_a_run_off
check "every fault of Kubernetes" "$top/tests/e2e/faults_test.sh" "$program" --lab "$lab" --faults "$top/tests/e2e/faults-k3s.tsv"
finish
