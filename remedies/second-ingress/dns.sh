#!/bin/sh
# Every pod asks a CoreDNS on its own node. Two replicas would not do: without the control node nobody removes the dead one.

. k3s.sh
. hosts.sh

# shellcheck disable=SC2016 # a Go template
custom_keys() { in_system get configmap coredns-custom --ignore-not-found -o 'go-template={{range $key, $_ := .data}}{{$key}} {{end}}'; }
custom_text() { in_system get configmap coredns-custom -o "go-template={{index .data \"$1\"}}"; } # KEY
names_first_ingress() {
  # shellcheck disable=SC2016 # a Go template
  custom=$(in_system get configmap coredns-custom --ignore-not-found -o 'go-template={{range .data}}{{.}}{{"\n"}}{{end}}')
  [ "$(printf '%s\n' "$custom" | move_name "$ingress_address" moved)" != "$custom" ]
}
move_custom_name() { # FROM TO
  custom_files=$(custom_keys)
  for custom_file in $custom_files; do
    custom=$(custom_text "$custom_file")
    moved=$(printf '%s\n' "$custom" | move_name "$@")
    [ "$moved" = "$custom" ] || in_system patch configmap coredns-custom --type merge \
      --patch "$(printf 'data:\n  "%s": |2\n' "$custom_file" && printf '%s\n' "$moved" | sed 's/^/    /' && echo ...)"
  done
}
# CoreDNS would take up to two minutes to read its changed files.
restart_original() {
  in_system delete pods --selector k8s-app=kube-dns,pod-template-hash --wait=false
  within 300 in_system rollout status deployment/coredns --timeout=15s >/dev/null
}

is_local() { [ "$(in_system get service kube-dns -o 'jsonpath={.spec.internalTrafficPolicy}')" = Local ]; }
in_place() { is_running node-dns.service && is_local && ! names_first_ingress; }

can_apply() {
  in_system get deployment/coredns service/kube-dns >/dev/null || die "expected K3s' own DNS: the Deployment coredns and the Service kube-dns"
  [ -e "$kept/absent/usr/local/sbin/node-dns" ] || [ -z "$(in_system get daemonset coredns --ignore-not-found -o name)" ] ||
    die "kube-system has a DaemonSet coredns already"
  away=$(list_nodes | awk '$3 != "True" {print $1}' | xargs)
  [ -z "$away" ] || die "every node needs a CoreDNS, and these are not Ready: $away"
  ! names_first_ingress || need_no_other_manager kube-system configmap/coredns-custom
}

apply() {
  put /usr/local/sbin/node-dns 755 <node-dns
  if names_first_ingress; then
    has_moved=yes
    : >"$kept/moved-name"
    move_custom_name "$ingress_address" "$service_address"
  fi
  start_service node-dns "Keeps a CoreDNS on every node" /usr/local/sbin/node-dns
  within 420 is_local
  [ -z "${has_moved:-}" ] || restart_original
}

undo() {
  [ -e "$kept/absent/usr/local/sbin/node-dns" ] || return 0
  stop_unit node-dns.service
  if [ -e "$kept/moved-name" ]; then
    move_custom_name "$service_address" "$ingress_address"
    restart_original
    rm "$kept/moved-name"
  fi
  in_system patch service kube-dns --type merge --patch '{"spec": {"internalTrafficPolicy": "Cluster"}}'
  in_system delete daemonset coredns --ignore-not-found
  rm -f /run/ernstfall-remedies/node-dns.status
  restore_files
}
