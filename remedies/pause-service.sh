#!/bin/sh
# Stops the service for a step that unmounts its volume: `apply` stops it, `undo` starts it again.

pods_left() { kube get pods --selector "${pods:-}" --field-selector 'status.phase!=Failed,status.phase!=Succeeded' -o name; }
pod_is_ready() { kube get pods --selector "${pods:-}" -o 'jsonpath={..conditions[?(@.type=="Ready")].status}' | grep -q True; }

in_place() {
  if [ -n "${pods:-}" ]; then left=$(pods_left) && [ -z "$left" ]; else ! service_units | xargs systemctl -q is-active; fi
}

# Its way back starts one pod.
can_apply() {
  [ -z "${pods:-}" ] || [ "$(kube get deployment --selector "${pods:-}" -o name | wc -w)" = 1 ] ||
    die "expected one Deployment with the labels ${pods:-}"
}

apply() {
  if [ -n "${pods:-}" ]; then kube scale deployment --selector "${pods:-}" --replicas=0; else service_units | xargs systemctl stop; fi
}

undo() {
  [ -n "${pods:-}" ] || { service_units | xargs systemctl start; return; }
  kube scale deployment --selector "${pods:-}" --replicas=1
  within 300 pod_is_ready
}
