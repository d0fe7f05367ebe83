#!/usr/bin/env bash
# owner_test: the owner's whole cluster without KVM: Kubernetes, real DRBD, and the service a pod on it. prod loses its power, a
# person follows the runbook, the pod follows the volume to mirror and back, and every block is there.
# usage: owner_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$(dirname "${BASH_SOURCE[0]}")/rehearsal_functions.sh"
need_kubernetes
first_on_the_processors
topology=owner
unset ERNSTFALL_OPENCLOUD # the limits below are the web server's
bring_lab_up
# Of those that run: a pod that its node refused, for the volume was not there yet, stays in the list.
pod_is_on() { on_node load "kubectl get pods -l app=cloud --field-selector=status.phase=Running -o jsonpath='{.items[*].spec.nodeName}' | grep -qx $1"; }
check "all of Kubernetes is well when the lab is up" on_node load '/usr/local/sbin/k3s-health 3'
check "the pod is where the volume is" pod_is_on prod

# As people run it: BusyBox beside K3s' programs, a short image name, and settings on a second claim.
plant mirror 'bin=/var/lib/rancher/k3s/data/current/bin; mkdir -p $bin && printf "#!/bin/sh\nexit 1\n" >$bin/tar && chmod +x $bin/tar'
for node in prod mirror; do plant $node 'mkdir /srv/settings'; done
plant prod 'echo yes >/srv/settings/configured'
# A refused pod that is still listed would stall the rollout.
plant load 'kubectl delete pod --field-selector=status.phase=Failed && kubectl apply -f - <<END &&
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: settings}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce],
  local: {path: /srv/settings}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: volume, operator: Exists}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: settings},
  spec: {volumeName: settings, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
END
  kubectl patch deployment cloud -p "spec: {template: {spec: {volumes: [{name: settings, persistentVolumeClaim: {claimName: settings}}],
    containers: [{name: apache, image: \"lab/pod:1\", volumeMounts: [{name: settings, mountPath: /settings}],
      command: [sh, -c, \"test -e /settings/configured && exec /usr/local/sbin/serve-cloud\"]}]}}}"'
look_max=120 plant load 'kubectl rollout status deployment cloud --timeout=110s'
could_take_over
says 'with 1 other volume copied from the Primary'
plant mirror 'echo yes >/srv/settings/configured'

run() { ends_with_a_result "$work/runs" "$work/$1.log" "$program" run "$1" --lab "$lab" --runs "$work/runs"; }
result=$work/runs/latest/result.json
check "prod loses its power" run kill-prod-attended || exit 1
check "every node is as before, and the run has a class" json_has "$result" '.verdict != "dirty" and .class == "backup-like"' '[.verdict, .class, .why]'
check "users were served while prod had no power" json_has "$result" '.rto.upper_ms < 60000 and .rto.recovered_by == "operator"' .rto
check "no acknowledged block is lost" json_has "$result" '.blocks.lost == 0 and .blocks.acknowledged > 50' .blocks
check "the whole chain was seen" json_has "$result" \
  '[.phases[].until] | contains(["noticed by DRBD", "noticed by Kubernetes", "evicted", "promoted", "mounted", "labelled", "scheduled", "started", "service answers"])' '[.phases[].until]'
check "mirror told Kubernetes that it has the volume" on_node mirror 'journalctl -u volume-label -o cat | grep -qx "told Kubernetes: volume=cloud"'
check "the pod is back on prod" eventually 30 pod_is_on prod || "$program" lab ssh load --lab "$lab" -- 'kubectl get pods -o wide; kubectl get events | tail -n 20' >&3

check "the pod is paused" run pause-pod
check "a pod that hangs cuts users off, and nothing stays frozen" json_has "$result" \
  '.scenario == "pause-pod" and .verdict != "dirty" and .rto.lower_ms > 5000' '[.scenario, .verdict, .why]'
check "the kubelet saw it hang" on_node load 'kubectl get events | grep -q "Liveness probe failed"'

# Planted: an agent that takes long to start. What it changes then would be taken for the fault's.
late='d=/etc/systemd/system/k3s-agent.service.d; mkdir -p $d && printf "[Service]\nExecStartPre=/bin/sleep 60\n" >$d/late.conf &&
  systemctl daemon-reload && systemctl --no-block restart k3s-agent.service && sleep 1'
check "an agent starts late" on_node mirror "$late"
"$program" run kill-pod --lab "$lab" --runs "$work/runs" --dry-run >"$work/late.out" 2>&1
check "no run begins meanwhile" grep -q 'mirror: Kubernetes is still starting (k3s-agent.service)' "$work/late.out" || cat "$work/late.out"

# Planted: an API that takes connections and never answers.
plant load "pkill -STOP -x 'kube-apiserver|k3s-server'"
"$program" run kill-prod --lab "$lab" --runs "$work/runs" --dry-run >"$work/hung.out" 2>&1
check "no run begins while the API hangs" test $? -eq 69
plant load "pkill -CONT -x 'kube-apiserver|k3s-server'"
check "and it is the API that is named" grep -q 'load: the Kubernetes API does not answer in time' "$work/hung.out" || cat "$work/hung.out"

plant load 'systemctl stop k3s'
"$program" run kill-prod --lab "$lab" --runs "$work/runs" --dry-run >"$work/refused.out" 2>&1
check "nor while it refuses connections" grep -q 'load: the Kubernetes API does not answer: .*refused' "$work/refused.out" || cat "$work/refused.out"

finish
