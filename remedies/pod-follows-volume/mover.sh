#!/bin/sh
# The pod stays on its node, whatever Kubernetes thinks of that node, until the volume is mounted on another.

deployment() { kube get deployment --selector "$pods" -o "$1"; }
tolerations() { deployment 'jsonpath={.items[0].spec.template.spec.tolerations}'; }
in_place() { is_running pod-mover.service && tolerations | grep -q node.kubernetes.io/unreachable; }

can_apply() { [ "$(deployment name | wc -w)" = 1 ] || die "expected one Deployment with the labels $pods"; }

apply() {
  name=$(deployment name)
  mkdir -p "$kept"
  [ -s "$kept/revision" ] ||
    deployment 'jsonpath={.items[0].metadata.annotations.deployment\.kubernetes\.io/revision}' >"$kept/revision"
  own=$(tolerations | sed 's/^\[//; s/\]$//')
  stays='"operator": "Exists", "effect": "NoExecute"'
  kube patch "$name" --type merge --patch '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null},
    "template": {"spec": {"nodeSelector": {"volume": "cloud"}, "tolerations": ['"${own:+$own,}"'
      {"key": "node.kubernetes.io/unreachable", '"$stays"'}, {"key": "node.kubernetes.io/not-ready", '"$stays"'}]}}}}'
  put /usr/local/sbin/pod-mover 755 <pod-mover
  start_service pod-mover "Moves the service's pod to the node that has its volume" "/usr/local/sbin/pod-mover $namespace $pods"
}

undo() {
  stop_unit pod-mover.service
  restore_files
  [ -s "$kept/revision" ] || return 0
  kube rollout undo "$(deployment name)" --to-revision "$(cat "$kept/revision")"
  rm "$kept/revision"
}
