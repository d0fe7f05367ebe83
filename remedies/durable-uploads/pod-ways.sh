#!/bin/sh
# Finds the addresses under which Kubernetes offers the service's port, so that the flush proxy can take those connections too.

. ../workloads.sh
. ../firewall.sh
. ./setting.sh
. ./plain-http.sh

# shellcheck disable=SC2016 # Go templates
own_services() { # prints "NAME TYPE ADDRESS PORT" for each port of a Service that leads to the service's port
  template=$(kube get "$workload" -o 'go-template={{with .spec.template}}{{range $key, $value := .metadata.labels}} {{$key}}={{$value}}{{end}}
    {{- range .spec.containers}}{{range .ports}} {{.name}}:{{.containerPort}}{{end}}{{end}}{{end}} ')
  services=$(kube get services -o 'go-template={{range $one := .items}}{{range .spec.ports}}{{$one.metadata.name}} {{$one.spec.type}} {{$one.spec.clusterIP}} {{.port}} {{.targetPort}}
    {{- range $key, $value := $one.spec.selector}} {{$key}}={{$value}}{{end}}{{"\n"}}{{end}}{{end}}')
  printf '%s\n' "$services" |
    awk -v pod="$template" -v port="$service_port" 'NF > 5 && ($5 == port || index(pod, " " $5 ":" port " ")) {
      for (i = 6; i <= NF; i++) if (!index(pod, " " $i " ")) next
      print $1, $2, $3, $4}'
}

# The rules go by the port, so they would catch those too.
# shellcheck disable=SC2016 # a Go template
others_on_the_port() {
  own=$(kube get pods --selector "$selector" -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}{"\n"}{end}')
  ports=$(kube get pods --all-namespaces -o 'go-template={{range $pod := .items}}{{range .spec.containers}}{{range .ports}}
    {{- .containerPort}} {{$pod.metadata.namespace}}/{{$pod.metadata.name}}{{"\n"}}{{end}}{{end}}{{end}}')
  printf '%s\n' "$ports" | sed -n "s/^$service_port //p" | grep -vxF "${own:-none}" | xargs
}

# The proxy runs on the node, so what was forwarded to the pod now meets the node's input chain.
need_way_from_pods() {
  network=$(sed -n 's/^FLANNEL_NETWORK=//p' /run/flannel/subnet.env 2>/dev/null || true)
  for holder in "$primary $primary_address" "$standby $standby_address"; do
    end=$(tunnel_end "${holder#* }")
    # A node that is away is for other rules to report.
    [ -n "$end" ] && { [ "$action" != verify ] || ! is_blocked tcp "${holder#* }" 10250; } || continue
    need_way_in "${holder% *}" "$end" tcp $proxy_port "${network:-10.42.0.0/16}"
  done
}
tunnel_end() { # NODE-ADDRESS: prints that node's address in flannel's VXLAN
  mac=$(bridge fdb show dev flannel.1 2>/dev/null | awk -v to="$1" '$3 == to {print $1}')
  [ -z "$mac" ] || ip neighbour show dev flannel.1 | grep -F "$mac" | awk '{print $1; exit}'
}

need_only_way() { # sets offered
  need_way_from_pods
  offered=$(own_services)
  others=$(others_on_the_port)
  [ -z "$others" ] || die "$others also use port $service_port, and would go through the flush proxy; give them another, $otherwise"
  exposed=$(printf %s "$offered" | awk '$2 != "ClusterIP" {print $1; exit}')
  [ -z "$exposed" ] || die "the Service $exposed has a node port, which would get past the flush proxy; make it a ClusterIP, $otherwise"
  policies=$(kube get networkpolicies -o name)
  [ -z "$policies" ] || die "the flush proxy would get past the NetworkPolicies of ${namespace:-}; remove them, $otherwise"
}

can_take_connections() {
  need_only_way
  running=$(kube get pods --selector "$selector" --field-selector status.phase=Running -o 'jsonpath={.items[*].status.podIP} {.items[*].spec.hostNetwork}')
  [ -n "${running% *}" ] && command -v curl >/dev/null || return 0
  [ "${running##* }" = true ] || [ -e /sys/class/net/cni0 ] || [ -e /run/flannel/subnet.env ] ||
    die "expected K3s' own pod network, flannel; $otherwise"
  is_renewal || need_plain_http "the pod" "${running%% *}"
}
can_apply() { [ -z "${pods:-}" ] || [ "$action" = apply ] || of_service_pods can_take_connections; }

# As a set of nftables, which must not be empty.
as_set() { # LINES: of own_services
  printf '0.0.0.0 . 0'
  printf %s "$1" | awk '$3 ~ /^[0-9.]+$/ {printf ", %s . %s", $3, $4}'
}
cluster_addresses() {
  offered=$([ -z "${pods:-}" ] || of_service_pods own_services) && as_set "$offered"
}

need_same_way() {
  need_only_way
  [ "$(as_set "$offered")" = "$(cat "$keys/cluster-addresses")" ] ||
    die "the Service has another address than the flush proxy knows; take the step again"
}
still_holds() { [ -z "${pods:-}" ] || of_service_pods need_same_way; }

in_place() { known=$(cat "$keys/cluster-addresses") && [ "$known" = "$(cluster_addresses)" ]; }
is_outdated() { [ -s "$keys/cluster-addresses" ] && [ ! -e "$kept/version" ]; }
changes_live() { true; }
apply() {
  addresses=$(cluster_addresses)
  keep_for_revert "$keys/cluster-addresses"
  rm -f "$keys/cluster-addresses"
  make_key cluster-addresses printf %s "$addresses"
  is_renewal || ! has_setting || : >"$setting_is_older"
}
undo() { rm -rf "$keys" "$setting_is_older"; }
