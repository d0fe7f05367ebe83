#!/bin/sh
# The pod stays on its node, whatever Kubernetes thinks of that node, until the volume is mounted on another.

. ../workloads.sh

of_pod() { kube get "$workload" -o "jsonpath={.spec.template.spec.$1}"; } # FIELD
selects_volume() {
  case $(of_pod nodeSelector) in *kubernetes.io/hostname*) false ;; *'"volume":"cloud"'*) ;; *) false ;; esac
}
is_outdated() { grep -qs -- --watch-only /usr/local/sbin/pod-mover; }
follows_volume() { is_cron_job || { of_pod tolerations | grep -q node.kubernetes.io/unreachable && selects_volume; }; }
in_place() { is_running pod-mover.service && all_workloads follows_volume && ! is_outdated; }

need_label() {
  ! is_cron_job || return 0
  label=$(of_pod nodeSelector.volume)
  [ "$label" = cloud ] ||
    die "$workload has lost its nodeSelector volume=cloud; add it to its source, or take the step again"
}
still_holds() { each_workload need_label; }

rules_standby_out() { # NODE-AFFINITY
  case $1 in *\"$standby\"* | *\"$standby.*) false ;; *kubernetes.io/hostname* | *metadata.name*) ;; *) false ;; esac
}
can_move() {
  ! is_cron_job || { echo "$workload uses the volume too; give its pods the nodeSelector volume=cloud yourself" >&2; return; }
  [ -z "$(of_pod nodeName)" ] || die "$workload has a nodeName, so its pod can never move; remove that first"
  wanted=$(of_pod affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)
  ! rules_standby_out "$wanted" || die "the nodeAffinity of $workload rules $standby out; change that first"
  claims=$(kube get pods --selector "$selector" -o 'jsonpath={..claimName}')
  for claim in $claims; do
    bound=$(kube get persistentvolumeclaim "$claim" -o 'jsonpath={.spec.volumeName}')
    wanted=$(kube get persistentvolume "$bound" -o 'jsonpath={.spec.nodeAffinity}')
    ! rules_standby_out "$wanted" ||
      die "the volume $bound of $workload cannot be used on $standby; replace it with one below $volume whose nodeAffinity names both nodes"
  done
}
can_apply() { can_change_workloads; each_workload can_move; }

# A JSON patch that brings back what this step changes, and nothing else: the image may be newer by then.
rollback_patch() { # NODE-SELECTOR TOLERATIONS
  printf '[{"op": "add", "path": "/spec/template/spec/nodeSelector", "value": %s},
    {"op": "add", "path": "/spec/template/spec/tolerations", "value": %s}' "${1:-"{}"}" "${2:-[]}"
  is_stateful || printf ', {"op": "add", "path": "/spec/strategy", "value": %s}' "$(kube get "$workload" -o 'jsonpath={.spec.strategy}')"
  echo ']'
}
# It has no strategy, and never runs two pods of one name.
is_stateful() { case $workload in statefulset*) ;; *) false ;; esac; }
find_rollback() { # sets rollback
  rollback=$kept/rollback
  is_first_workload || rollback=$rollback.$namespace.${workload%/*}.${workload#*/}
}

# A patch replaces the pod, and the next step may need the service.
wait_for_pod() { is_cron_job || within 300 kube rollout status "$workload" --timeout=15s >/dev/null; }

let_follow() {
  ! is_cron_job || return 0
  find_rollback
  [ ! -s "$kept/revision" ] || rollback_from_revision
  [ -e "$rollback" ] || rollback_patch "$(of_pod nodeSelector)" "$(of_pod tolerations)" >"$rollback"
  if is_renewal; then
    ! follows_volume || return 0
    rollback_patch "$(of_pod nodeSelector)" "$(of_pod tolerations)" >"$attempt/${rollback##*/}"
    on_revert "kube -n $namespace patch $workload --type json --patch-file $attempt/${rollback##*/}"
  fi
  stays='"operator": "Exists", "effect": "NoExecute"'
  # Of two tolerations for one taint, the one with a time would count.
  own=$(of_pod tolerations | sed -E 's/^\[//; s/\]$//; s#\{[^}]*node.kubernetes.io/(unreachable|not-ready)[^}]*\},?##g; s/,$//')
  strategy=$(is_stateful || echo '"strategy": {"type": "Recreate", "rollingUpdate": null},')
  kube patch "$workload" --type merge --patch '{"spec": {'"$strategy"'
    "template": {"spec": {"nodeSelector": {"volume": "cloud", "kubernetes.io/hostname": null}, "tolerations": ['"${own:+$own,}"'
      {"key": "node.kubernetes.io/unreachable", '"$stays"'}, {"key": "node.kubernetes.io/not-ready", '"$stays"'}]}}}}'
}
mover_arguments() { is_cron_job || printf ' %s %s' "$namespace" "$selector"; }

apply() {
  mkdir -p "$kept"
  each_workload let_follow
  arguments=$(each_workload mover_arguments)
  put /usr/local/sbin/pod-mover 755 <pod-mover
  start_service pod-mover "Moves the service's pod to the node that has its volume" "/usr/local/sbin/pod-mover$arguments"
  each_workload wait_for_pod
}

# Release 1.1.0 kept only the number of the revision.
rollback_from_revision() {
  of_then() { kube get replicaset --selector "$pods" -o "jsonpath={.items[?(@.metadata.annotations.deployment\\.kubernetes\\.io/revision==\"$(cat "$kept/revision")\")].$1}"; }
  found=$(of_then metadata.name)
  if [ -n "$found" ]; then
    rollback_patch "$(of_then spec.template.spec.nodeSelector)" "$(of_then spec.template.spec.tolerations)"
  else
    echo "the Deployment of before is gone; to roll back, remove its nodeSelector volume=cloud and its two NoExecute tolerations by hand" >&2
  fi >"$rollback"
  rm "$kept/revision"
}

roll_back() {
  find_rollback
  [ ! -s "$kept/revision" ] || rollback_from_revision
  [ ! -s "$rollback" ] || kube patch "$workload" --type json --patch "$(cat "$rollback")"
  rm -f "$rollback"
}

roll_all_back() {
  each_workload roll_back
  each_workload wait_for_pod
}

undo() {
  stop_unit pod-mover.service
  restore_files
  only_on_node "$(serving_node)" roll_all_back
}
