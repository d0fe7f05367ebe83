#!/bin/sh
# The pod stays on its node, whatever Kubernetes thinks of that node, until the volume is mounted on another.

deployment() { kube get deployment --selector "$pods" -o "$1"; }
of_pod() { deployment "jsonpath={.items[0].spec.template.spec.$1}"; } # FIELD
is_pinned() { of_pod nodeSelector | grep -q kubernetes.io/hostname; }
is_outdated() { grep -qs -- --watch-only /usr/local/sbin/pod-mover; }
in_place() { is_running pod-mover.service && of_pod tolerations | grep -q node.kubernetes.io/unreachable && ! is_pinned && ! is_outdated; }

can_apply() {
  [ "$(deployment name | wc -w)" = 1 ] || die "expected one Deployment with the labels $pods"
  [ -z "$(of_pod nodeName)" ] || die "the Deployment has a nodeName, so its pod can never move; remove that first"
  wanted=$(of_pod affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)
  case $wanted in *\"$standby\"* | *\"$standby.*) ;; *kubernetes.io/hostname*) die "the Deployment's nodeAffinity rules $standby out; change that first" ;; esac
}

# A JSON patch that brings back what this step changes, and nothing else: the image may be newer by then.
rollback_patch() { # NODE-SELECTOR TOLERATIONS STRATEGY
  printf '[{"op": "add", "path": "/spec/template/spec/nodeSelector", "value": %s},
    {"op": "add", "path": "/spec/template/spec/tolerations", "value": %s},
    {"op": "add", "path": "/spec/strategy", "value": %s}]' "${1:-"{}"}" "${2:-[]}" "$3"
}
strategy() { deployment 'jsonpath={.items[0].spec.strategy}'; }

# A patch replaces the pod, and the next step may need the service.
wait_for_pod() { within 300 kube rollout status "$(deployment name)" --timeout=15s >/dev/null; }

apply() {
  mkdir -p "$kept"
  [ -s "$kept/rollback" ] || [ -s "$kept/revision" ] || rollback_patch "$(of_pod nodeSelector)" "$(of_pod tolerations)" "$(strategy)" >"$kept/rollback"
  stays='"operator": "Exists", "effect": "NoExecute"'
  # Of two tolerations for one taint, the one with a time would count.
  own=$(of_pod tolerations | sed -E 's/^\[//; s/\]$//; s#\{[^}]*node.kubernetes.io/(unreachable|not-ready)[^}]*\},?##g; s/,$//')
  kube patch "$(deployment name)" --type merge --patch '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null},
    "template": {"spec": {"nodeSelector": {"volume": "cloud", "kubernetes.io/hostname": null}, "tolerations": ['"${own:+$own,}"'
      {"key": "node.kubernetes.io/unreachable", '"$stays"'}, {"key": "node.kubernetes.io/not-ready", '"$stays"'}]}}}}'
  put /usr/local/sbin/pod-mover 755 <pod-mover
  start_service pod-mover "Moves the service's pod to the node that has its volume" "/usr/local/sbin/pod-mover $namespace $pods"
  wait_for_pod
}

# Release 1.1.0 kept only the number of the revision.
rollback_from_revision() {
  of_then() { kube get replicaset --selector "$pods" -o "jsonpath={.items[?(@.metadata.annotations.deployment\\.kubernetes\\.io/revision==\"$(cat "$kept/revision")\")].$1}"; }
  if [ -n "$(of_then metadata.name)" ]; then
    rollback_patch "$(of_then spec.template.spec.nodeSelector)" "$(of_then spec.template.spec.tolerations)" "$(strategy)" >"$kept/rollback"
  else
    echo "the Deployment of before is gone; remove its nodeSelector volume=cloud and its two NoExecute tolerations by hand" >&2
  fi
  rm "$kept/revision"
}

undo() {
  stop_unit pod-mover.service
  restore_files
  [ ! -s "$kept/revision" ] || rollback_from_revision
  [ -s "$kept/rollback" ] || return 0
  kube patch "$(deployment name)" --type json --patch "$(cat "$kept/rollback")"
  rm "$kept/rollback"
  wait_for_pod
}
