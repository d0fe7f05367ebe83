#!/bin/sh
# Stops the service for a step that unmounts its volume: `apply` stops it, `undo` starts it again.

. ./workloads.sh

has_ended() {
  if is_cron_job; then [ "$(kube get "$workload" -o 'jsonpath={.spec.suspend}{.status.active}')" = true ]; return; fi
  left=$(kube get pods --selector "$selector" --field-selector 'status.phase!=Failed,status.phase!=Succeeded' -o name) && [ -z "$left" ]
}
is_ready() { is_cron_job || kube get pods --selector "$selector" -o 'jsonpath={..conditions[?(@.type=="Ready")].status}' | grep -q True; }
set_suspend() { kube patch "$workload" --type merge --patch '{"spec": {"suspend": '"$1"'}}'; }
stop_pods() { if is_cron_job; then set_suspend true; else kube scale "$workload" --replicas=0; fi; }
start_pods() {
  if ! is_cron_job; then
    kube scale "$workload" --replicas="$replicas"
  elif ! grep -sqxF "${namespace:-}:$workload:true" "$kept/suspended"; then
    set_suspend false
  fi
}
tell_suspension() {
  is_cron_job || return 0
  suspended=$(kube get "$workload" -o 'jsonpath={.spec.suspend}')
  echo "${namespace:-}:$workload:$suspended"
}
# A second `apply` must not take the pause of the first for the owner's.
keep_suspensions() {
  [ ! -e "$kept/suspended" ] || return 0
  each_workload tell_suspension >"$kept/suspended.new"
  mv "$kept/suspended.new" "$kept/suspended"
}

in_place() {
  # shellcheck disable=SC2046 # a list
  if [ -n "${pods:-}" ]; then all_workloads has_ended; else is_stopped $(service_units); fi
}

can_apply() {
  if [ -n "${pods:-}" ]; then can_change_workloads; return; fi
  # This runs on the Primary then, which may have no key for Kubernetes.
  [ "${workloads:-none}" = none ] ||
    die "pods use the volume too (${workloads:-}). Stop them yourself for this step, then: ernstfall plan --set workloads=none"
}

# The machine that runs step.sh may go away, and then this node starts the service again.
arm_restart() {
  has_own_file && is_stopped resume-service.timer || return 0
  systemd-run --quiet --collect --unit resume-service --on-active=15min \
    --timer-property AccuracySec=1s --property Restart=on-failure --property RestartSec=30s \
    sh "$(realpath "$0")" undo
}

apply() {
  arm_restart
  [ -n "${pods:-}" ] || { service_units | xargs systemctl stop; return; }
  mkdir -p "$kept"
  [ -s "$kept/node" ] || serving_node >"$kept/node"
  keep_suspensions
  each_workload stop_pods
}

follows_label() { kube get "$workload" -o 'jsonpath={.spec.template.spec.nodeSelector.volume}' | grep -q .; }
start_all_pods() {
  each_workload start_pods
  within 300 all_workloads is_ready
}

resume_service() {
  [ -n "${pods:-}" ] || { service_units | xargs systemctl start; return; }
  # A pod that follows the volume finds it by itself, also where a promoter has moved it.
  served_on=$(of_service_pods follows_label || cat "$kept/node" 2>/dev/null || true)
  only_on_node "$served_on" start_all_pods
  rm -f "$kept/node" "$kept/suspended"
}

undo() {
  resume_service
  is_stopped resume-service.timer || systemctl stop resume-service.timer
}
