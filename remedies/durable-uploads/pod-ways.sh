#!/bin/sh
# Finds the addresses under which Kubernetes offers the service's port, so that the flush proxy can take those connections too.

. ../workloads.sh
. ./setting.sh
. ./plain-http.sh

# shellcheck disable=SC2016 # Go templates
own_services() { # prints "NAME TYPE ADDRESS PORT" for each port of a Service that leads to the service's port
  template=$(kube get "$workload" -o 'go-template={{with .spec.template}}{{range $key, $value := .metadata.labels}} {{$key}}={{$value}}{{end}}
    {{- range .spec.containers}}{{range .ports}} {{.name}}:{{.containerPort}}{{end}}{{end}}{{end}} ')
  kube get services -o 'go-template={{range $one := .items}}{{range .spec.ports}}{{$one.metadata.name}} {{$one.spec.type}} {{$one.spec.clusterIP}} {{.port}} {{.targetPort}}
    {{- range $key, $value := $one.spec.selector}} {{$key}}={{$value}}{{end}}{{"\n"}}{{end}}{{end}}' |
    awk -v pod="$template" -v port="$service_port" 'NF > 5 && ($5 == port || index(pod, " " $5 ":" port " ")) {
      for (i = 6; i <= NF; i++) if (!index(pod, " " $i " ")) next
      print $1, $2, $3, $4}'
}

# The rules go by the port, so they would catch those too.
# shellcheck disable=SC2016 # a Go template
others_on_the_port() {
  own=$(kube get pods --selector "$selector" -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}{"\n"}{end}')
  kube get pods --all-namespaces -o 'go-template={{range $pod := .items}}{{range .spec.containers}}{{range .ports}}
    {{- .containerPort}} {{$pod.metadata.namespace}}/{{$pod.metadata.name}}{{"\n"}}{{end}}{{end}}{{end}}' |
    sed -n "s/^$service_port //p" | grep -vxF "${own:-none}" | xargs
}

can_take_connections() {
  others=$(others_on_the_port)
  [ -z "$others" ] || die "$others also use port $service_port, and would go through the flush proxy; give them another, $otherwise"
  exposed=$(own_services | awk '$2 != "ClusterIP" {print $1; exit}')
  [ -z "$exposed" ] || die "the Service $exposed has a node port, which would get past the flush proxy; make it a ClusterIP, $otherwise"
  [ -z "$(kube get networkpolicies -o name)" ] || die "the flush proxy would get past the NetworkPolicies of ${namespace:-}; remove them, $otherwise"
  running=$(kube get pods --selector "$selector" --field-selector status.phase=Running -o 'jsonpath={.items[*].status.podIP} {.items[*].spec.hostNetwork}')
  [ -n "${running% *}" ] && command -v curl >/dev/null || return 0
  [ "${running##* }" = true ] || [ -e /sys/class/net/cni0 ] || [ -e /run/flannel/subnet.env ] ||
    die "expected K3s' own pod network, flannel; $otherwise"
  need_plain_http "the pod" "${running%% *}"
}
can_apply() { [ -z "${pods:-}" ] || of_service_pods can_take_connections; }

# As a set of nftables, which must not be empty.
cluster_addresses() {
  printf '0.0.0.0 . 0'
  [ -z "${pods:-}" ] || of_service_pods own_services | awk '$3 ~ /^[0-9.]+$/ {printf ", %s . %s", $3, $4}'
}

in_place() { [ -s "$keys/cluster-addresses" ]; }
apply() {
  make_key cluster-addresses cluster_addresses
  ! has_setting || : >"$setting_is_older"
}
undo() { rm -rf "$keys" "$setting_is_older"; }
