#!/bin/sh
# OpenCloud passes uploads and downloads to itself by its public name, so that must not lead to one ingress only.

. hosts.sh

in_place() { [ "$(move_name "$ingress_address" moved </etc/hosts)" = "$(cat /etc/hosts)" ]; }

# Running pods have a copy each, mounted as a file, which must not be replaced.
move_in_pods() { # FROM TO
  for copy in /var/lib/kubelet/pods/*/etc-hosts; do
    [ ! -f "$copy" ] || { text=$(move_name "$@" <"$copy") && printf '%s\n' "$text" >"$copy"; }
  done
}

apply() {
  edit /etc/hosts move_name "$ingress_address" "$service_address"
  move_in_pods "$ingress_address" "$service_address"
}

undo() {
  [ -e "$kept/before/etc/hosts" ] || return 0
  restore_files
  move_in_pods "$service_address" "$ingress_address"
}
