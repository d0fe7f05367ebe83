#!/usr/bin/env bash
# workloads_test: the owner's cluster with a hand-written StatefulSet on the same volume, tested by an ordinary user with sudo.
# usage: workloads_test PROGRAM [--lab NAME] [takeover] [killed_run] [moves_both] [spares_kubelet] [crosses_kubelet]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
need_kubernetes
first_on_the_processors
topology=$top/tests/e2e/topologies/owner-with-sudo.yaml
unset ERNSTFALL_OPENCLOUD
bring_lab_up

for node in prod mirror load; do
  plant $node 'id keeper || useradd -m -p "*" keeper; install -D -m 644 /etc/ssh/lab_keys ~keeper/.ssh/authorized_keys && rm -f /run/nologin &&
    echo "keeper ALL=(root) NOPASSWD: ALL" >/etc/sudoers.d/ernstfall && sync'
done
# As on a real machine, sshd turns ordinary users away for the first seconds of a boot.
plant prod 'cd /etc/systemd/system && printf "[Unit]\nAfter=ssh.service\n[Service]\nType=oneshot\nExecStart=sleep 8\nExecStart=rm -f /run/nologin\n" >allow-logins.service &&
  ln -sf ../allow-logins.service multi-user.target.wants/ && sync'
look_max=150 plant load 'kubectl apply -f - <<END &&
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: index}, spec: {serviceName: index, selector: {matchLabels: {app: index}},
  template: {metadata: {labels: {app: index}}, spec: {hostNetwork: true, terminationGracePeriodSeconds: 1, nodeSelector: {volume: cloud},
    containers: [{name: index, image: "lab/pod:1", imagePullPolicy: Never, volumeMounts: [{name: data, mountPath: /data}],
      command: [/busybox, sh, -c, "/busybox hostname >>/data/ran-on && exec /busybox sleep 99999"]}],
    volumes: [{name: data, hostPath: {path: /srv/cloud/lost+found, type: Directory}}]}}}}
END
  kubectl rollout status statefulset index --timeout=120s'
check "init" init keeper --url https://cloud.lab.test/ --ca "$files/ca.pem" --user einstein --password-file "$files/password" || exit 1
check "names the StatefulSet" grep -q 'name: statefulset/index' "$cluster"

takeover() {
  check "prod loses power, and a person follows the runbook that init wrote" run kill-prod-attended || return
  say "$(jq -c '{verdict, class, outage_ms: .rto.upper_ms, failback_ms: .rto.way_back.upper_ms}' "$result")"
  check "it is conclusive, and ends with the failback" json_has "$result" '.class != "unknown" and .rto.recovered_by == "operator" and .rto.way_back != null' '[.class, .why]'
  check "the StatefulSet went along, and came back" on_node prod 'cd /srv/cloud/lost+found && grep -x mirror ran-on && tail -n 1 ran-on | grep -x prod'
}

killed_run() {
  (cd "$work/home" && exec "$program" lab exec --lab "$lab" -- "$program" inject drbd.disconnect --on mirror --hold 5min --dead-man 10min --cluster "$cluster" --yes) >"$work/inject.log" 2>&1 &
  local harness=$!
  check "a fault is in effect" eventually 120 grep -q ' s  hold ' "$work/inject.log"
  kill -KILL $harness
  wait $harness 2>/dev/null
  check "after the harness was killed, heal finishes" ernstfall heal runs/latest
  check "DRBD is whole, and nothing of the run goes on" eventually 30 on_node mirror 'drbdadm cstate r0 | grep -x Connected && ! pgrep -x "journalctl|drbdsetup"'
}

moves_both() {
  check "a plan's files" ends_well plan --cluster "$cluster" --dry-run --only pod-follows-volume --only durable-uploads --set durable_by=mount || return
  step() { "$program" lab exec --lab "$lab" -- sh "$work"/home/plan/files/*-"$1"/step.sh "$2" >"$work/step.log" 2>&1 </dev/null || { tail "$work/step.log" >&3; return 1; }; }
  tolerates='kubectl get statefulset index -o jsonpath={.spec.template.spec.tolerations} | grep unreachable'
  check "a step that unmounts the volume stops both workloads" step durable-uploads apply
  check "the pods follow the volume" step pod-follows-volume apply
  check "the StatefulSet's too" on_node load "$tolerates && systemctl cat pod-mover | grep app=index"
  check "until that is rolled back" step pod-follows-volume undo
  check "also there" not_seen load "$tolerates"
}

spares_kubelet() {
  check "the root volume of prod is filled, as shipped" run fill-root-prod || return
  check "the price names the kubelet's limit" grep 'the kubelet would evict' "$work/run.log"
  check "users notice nothing" json_has "$result" '.verdict == "pass"' .why
  check "and the kubelet sees no shortage" not_seen prod 'journalctl -u k3s-agent | grep -iE "attempting to reclaim|over the high threshold"'
}

# On mirror, and last: the lab cannot pull the image that this deletes.
crosses_kubelet() {
  set_guard cross_kubelet_limits true
  check "the owner asks for more" run fill-root-mirror || return
  check "the price says so" grep 'it may evict pods' "$work/run.log"
  check "the run waits" grep 'mirror takes no pods (disk-pressure); waiting' "$work/run.log"
  check "until the node takes pods again" not_seen load 'kubectl get node mirror -o jsonpath={.spec.taints} | grep pressure'
}

[ $# -gt 0 ] || set -- takeover killed_run spares_kubelet moves_both crosses_kubelet
for case in "$@"; do $case; done
finish
