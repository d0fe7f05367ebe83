#!/bin/sh
# lists: the API's lists from which the user's path is followed. Only reads.
. ./sections.sh
. ./k8s_api.sh

# Most clusters have few of these kinds, and each kubectl costs a small node seconds.
if_installed() { # GROUP/VERSION/KIND
  case $groups in *"\"${1%/*}\""*) ;; *APIGroupList*) return 0 ;; esac
  must_unless NotFound api "/apis/$1" || true
}
# The objects of Argo CD and Flux. A silent API is not waited for once more.
first_installed() { # GROUP/VERSION/KIND...
  [ -n "$groups" ] || return 0
  for versioned_kind; do
    if_installed "$versioned_kind" | grep . && break
  done
  return 0
}
node_grace() { printf '%s\n' "$kubernetes_settings" | sed -n 's/.*node-monitor-grace-period=//p' | tail -n 1; }
# shellcheck disable=SC2086 # no word, or two
get() { timeout $((15 * time_scale)) $sudo $client --kubeconfig "$key" --cache-dir=/dev/null get "$@"; }
uptime_ms() { awk '{printf "%.0f", $1 * 1000}' /proc/uptime; }
ask_for_groups() {
  began_ms=$(uptime_ms)
  groups=$(api /apis 2>/dev/null)
  ended_ms=$(uptime_ms)
  took_ms=$((ended_ms - began_ms))
}

# Standard input has a line for each list: SECTION KIND PATH. One kubectl fetches them all. If that fails, as it does when one
# list is forbidden, each is asked for alone. The first list is never empty.
tell_lists() { # SCOPE-OPTION
  lists=$(cat)
  kinds=$(echo "$lists" | awk '{n = split($3, part, "/"); printf "%s%s%s", (NR > 1 ? "," : ""), part[n], (part[2] == "apis" ? "." part[3] : "")}')
  if objects=$(get "$kinds" "$1" -o 'jsonpath={range .items[*]}{.kind} {@}{"\n"}{end}' 2>/dev/null) &&
    case $objects in [A-Z]*' {"'*) ;; *) false ;; esac; then
    printf '%s\n' "$objects" "$lists" | awk '
      /^[A-Z]/ {items[$1, ++count[$1]] = substr($0, length($1) + 2); next}
      {printf "== %s\n{\"items\":[", $1; for (i = 1; i <= count[$2]; i++) printf "%s%s", (i > 1 ? "," : ""), items[$2, i]; print "]}"}'
  else
    echo "$lists" | while read -r name _ path; do tell "$name" api "$path" </dev/null; done
  fi
}

tell_cluster() {
  tell_lists --all-namespaces <<'END'
nodes Node /api/v1/nodes
namespaces Namespace /api/v1/namespaces
pods Pod /api/v1/pods
services Service /api/v1/services
claims PersistentVolumeClaim /api/v1/persistentvolumeclaims
persistent-volumes PersistentVolume /api/v1/persistentvolumes
deployments Deployment /apis/apps/v1/deployments
statefulsets StatefulSet /apis/apps/v1/statefulsets
cronjobs CronJob /apis/batch/v1/cronjobs
budgets PodDisruptionBudget /apis/policy/v1/poddisruptionbudgets
ingresses Ingress /apis/networking.k8s.io/v1/ingresses
ingress-classes IngressClass /apis/networking.k8s.io/v1/ingressclasses
network-policies NetworkPolicy /apis/networking.k8s.io/v1/networkpolicies
priority-classes PriorityClass /apis/scheduling.k8s.io/v1/priorityclasses
validating-webhooks ValidatingWebhookConfiguration /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
mutating-webhooks MutatingWebhookConfiguration /apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations
END
  tell node-grace node_grace
  ask_for_groups
  first_ms=$took_ms
  # One busy moment should not be taken for the node's usual speed.
  [ "$first_ms" -lt 2000 ] || ask_for_groups
  tell kubectl-ms echo $((took_ms < first_ms ? took_ms : first_ms))
  tell groups echo "$groups"
  tell gateways if_installed gateway.networking.k8s.io/v1/gateways
  tell http-routes if_installed gateway.networking.k8s.io/v1/httproutes
  tell traefik-routes if_installed traefik.io/v1alpha1/ingressroutes
  tell traefik-2-routes if_installed traefik.containo.us/v1alpha1/ingressroutes
  tell applications first_installed argoproj.io/v1alpha1/applications
  tell kustomizations first_installed kustomize.toolkit.fluxcd.io/v1/kustomizations \
    kustomize.toolkit.fluxcd.io/v1beta2/kustomizations
  tell helmreleases first_installed helm.toolkit.fluxcd.io/v2/helmreleases \
    helm.toolkit.fluxcd.io/v2beta2/helmreleases helm.toolkit.fluxcd.io/v2beta1/helmreleases
}

tell_namespace() { # NAMESPACE
  tell_lists "--namespace=$1" <<END
service-accounts ServiceAccount /api/v1/namespaces/$1/serviceaccounts
config-maps ConfigMap /api/v1/namespaces/$1/configmaps
quotas ResourceQuota /api/v1/namespaces/$1/resourcequotas
END
  [ "$(must_say id -u)" != 0 ] || tell secret-names get secrets -o name "--namespace=$1"
}
