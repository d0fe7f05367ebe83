#!/usr/bin/env bash
# k3s_test: the lab with K3s in containers. Every fault of Kubernetes; what would hit this machine is
# refused; and the assessment has the class and the reasons that are known beforehand. Needs root, and the program k3s
# (ERNSTFALL_K3S=/path/to/k3s) or micromamba, by which the lab fetches Kubernetes' own programs.
# usage: k3s_test PROGRAM [--output FOLDER]
set -uo pipefail
[ -x "${ERNSTFALL_K3S:-}" ] || command -v micromamba >/dev/null ||
  { echo "k3s_test: skipped, for ERNSTFALL_K3S names no program k3s, and there is no micromamba" >&2; exit 77; }
[ "$(id -u)" -eq 0 ] || { echo "k3s_test: skipped, for containers want root" >&2; exit 77; }
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
output=${output:-$work}

refused() { # FAULT OPTION...: none of these may begin in a container
  local fault=$1 status=0
  shift
  "$program" inject "$fault" --on prod --lab "$lab" "$@" --hold 1s --runs "$work/refused" >"$work/refused.log" 2>&1 || status=$?
  [ $status -eq 64 ] && grep -q 'is a container' "$work/refused.log" || { cat "$work/refused.log"; return 1; }
}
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
kill_pod() { "$program" run "$top/lab/topologies/k3s/scenarios/kill-pod.yaml" --lab "$lab" --runs "$work/kured" --yes >"$work/kured.log" 2>&1; }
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
assessment() { json_has "$work/assessment.json" "$1" '{why, faults}'; }

topology=$top/lab/topologies/k3s.yaml
bring_lab_up
check "the volume is one file system for both nodes" test "$(losetup -j "$files/volume.img" | wc -l)" -eq 1
check "a crash of the kernel is refused" refused node.crash
check "a full disk of this machine is refused" refused disk.fill --with mount=/
check "no memory is refused" refused resource.memory
check "kured is there" install_kured
check "kured restarts no node while a run goes on" a_run_keeps_kured_off
check "no run begins while kured restarts a node" kured_keeps_a_run_off
check "every fault of Kubernetes" "$top/tests/e2e/faults_test.sh" "$program" --lab "$lab" --faults "$top/tests/e2e/faults-k3s.tsv"
"$program" assess --lab "$lab" --scenarios "$top/lab/topologies/k3s/scenarios" --output "$output" --json >"$work/assessment.json" 2>"$work/assess.log" ||
  say "assess ended with $?" # as it has to: the class is unsafe
check "class unsafe" assessment '.class == "unsafe"'
check "for two pods that ran at a time" assessment 'any(.rules[]; .id == "one-primary" and .state == "not met")'
check "load is a single point of failure" assessment 'any(.single_points_of_failure[]; .component == "load")'
finish
