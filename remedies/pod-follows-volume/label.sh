#!/bin/sh
# Tells Kubernetes where the volume is, and keeps a pod that starts without it from writing to the empty folder.

in_place() { is_running volume-label.service && systemctl cat volume-label.service | grep -qF "volume-label $volume"; }

below_the_mount() { # ATTRIBUTE
  # shellcheck disable=SC2016 # the inner shell's
  unshare --mount sh -c '! mountpoint -q "$1" || umount -l "$1"; chattr "$0" "$1"' "$1" "$volume"
}

can_apply() {
  KUBECONFIG=/var/lib/rancher/k3s/agent/kubelet.kubeconfig k3s kubectl --request-timeout=20s get node "$(uname -n)" >/dev/null ||
    die "expected a node of K3s with this host's name, $(uname -n)"
}

apply() {
  below_the_mount +i
  put /usr/local/sbin/volume-label 755 <volume-label
  start_service volume-label "Kubernetes knows whether the volume is here" "/usr/local/sbin/volume-label $volume"
}

undo() {
  if [ -e "$kept/absent/etc/systemd/system/volume-label.service" ]; then
    stop_unit volume-label.service
    below_the_mount -i
  fi
  restore_files
  ! is_active volume-label.service || systemctl restart volume-label.service
}
