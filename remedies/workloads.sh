#!/bin/sh
# The owners of the service's pods and of all other pods on the volume, as the cluster file lists them.

# NAMESPACE:KIND/NAME:REPLICAS:SELECTOR, the service's own first. Without a list it is found by the labels of its pods.
list_workloads() {
  if [ -n "${workloads:-}" ]; then
    echo "${workloads:-}" | tr @ '\n'
  else
    echo "${namespace:-}:$(kube get deployment,statefulset --selector "${pods:-}" -o name | paste -s -d +):1:${pods:-}"
  fi
}

# FUNCTION runs in a subshell, with namespace, workload, replicas and selector set.
with_workload() ( # ENTRY FUNCTION
  # shellcheck disable=SC2034 # for FUNCTION
  IFS=: read -r namespace workload replicas selector <<END
$1
END
  case $workload in '' | *+*) die "expected one Deployment or StatefulSet with the labels $selector; name it under \`workloads\` in the cluster file" ;; esac
  "$2"
)
each_workload() { for entry in $(list_workloads); do with_workload "$entry" "$1"; done; } # FUNCTION
of_service_pods() { with_workload "$(list_workloads | head -n 1)" "$1"; } # FUNCTION
# For a condition: `set -e` does not hold in FUNCTION.
all_workloads() { for entry in $(list_workloads); do with_workload "$entry" "$1" || return; done; } # FUNCTION
is_first_workload() { case ${workloads:-$entry}@ in "$entry"@*) ;; *) false ;; esac; }
is_cron_job() { [ "${workload%%/*}" = cronjob ]; }

workload_exists() { kube get "$workload" >/dev/null; }
can_change_workloads() {
  [ "${managed_by:-none}" = none ] ||
    die "${managed_by:-} would undo this step. Suspend it until its source has the same change, then: ernstfall plan --set managed_by=none"
  each_workload workload_exists
}

node_of_pods() { kube get pods --selector "$selector" --field-selector status.phase=Running -o 'jsonpath={..nodeName}' | cut -d ' ' -f 1; }
serving_node() { of_service_pods node_of_pods; }

# The scheduler does not know which node has the volume, so all others are closed to new pods meanwhile.
only_on_node() ( # NODE COMMAND...
  closed=$([ -z "$1" ] || kube get nodes --field-selector "spec.unschedulable=false,metadata.name!=$1" -o name)
  shift
  # shellcheck disable=SC2016,SC2086 # the inner shell's variables, and a list
  if [ -n "$closed" ]; then
    # A script that is killed runs no trap, so systemd opens the nodes once this shell has ended.
    shell=$(exec sh -c 'echo $PPID')
    systemd-run --quiet --collect --unit "open-nodes-$shell" --property Restart=on-failure --property RestartSec=5s \
      sh -c 'tail --pid "$0" -f /dev/null && exec "$@"' "$shell" "$(command -v k3s)" kubectl --request-timeout=20s uncordon $closed
    trap 'kube uncordon $closed >/dev/null && systemctl stop "open-nodes-$shell"' EXIT
    trap 'exit 1' HUP INT PIPE TERM
    kube cordon $closed >/dev/null
  fi
  "$@"
)
