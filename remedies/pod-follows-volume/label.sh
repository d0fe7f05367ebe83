#!/bin/sh
# Tells Kubernetes where the volume is, and keeps pods from starting without it.

in_place() { is_running volume-label.service && systemctl cat volume-label.service | grep -qF "volume-label $volume"; }

below_the_mount() { # COMMAND...: gets the folder as its last argument
  # shellcheck disable=SC2016 # the inner shell's
  unshare --mount sh -ec '! mountpoint -q "$0" || umount -l "$0"; "$@" "$0"' "$volume" "$@"
}

still_holds() {
  attributes=$(below_the_mount lsattr -d)
  case ${attributes%% *} in
    *i*) ;;
    *) die "the folder below the mount point $volume can be written to again; set chattr +i on it" ;;
  esac
}

can_apply() {
  KUBECONFIG=/var/lib/rancher/k3s/agent/kubelet.kubeconfig k3s kubectl --request-timeout=20s get node "$(uname -n)" >/dev/null ||
    die "expected a node of K3s with this host's name, $(uname -n)"
  [ "$(readlink -e /var/lib/kubelet/pods)" = /var/lib/kubelet/pods ] ||
    die "expected the kubelet's pods in /var/lib/kubelet/pods"
  beside=$(below_the_mount ls -A)
  [ -z "$beside" ] ||
    die "the folder below the mount point $volume is not empty, so a pod could start on it;" \
      "move its content away (mount --bind / /mnt shows it)"
}

apply() {
  below_the_mount chattr +i
  put /usr/local/sbin/pod-volumes 755 <pod-volumes
  put /etc/systemd/system/volume-label.service.d/before-pods.conf <<END
# After a boot, the kubelet must find the pods held until their volume is mounted.
[Unit]
Before=k3s.service k3s-agent.service

[Service]
ExecStartPre=-/usr/local/sbin/pod-volumes follow $volume
END
  put /usr/local/sbin/volume-label 755 <volume-label
  start_service volume-label "Kubernetes knows whether the volume is here" "/usr/local/sbin/volume-label $volume"
}

undo() {
  if [ -e "$kept/absent/etc/systemd/system/volume-label.service" ]; then
    stop_unit volume-label.service
    below_the_mount chattr -i
  fi
  [ ! -x /usr/local/sbin/pod-volumes ] || /usr/local/sbin/pod-volumes forget "$volume"
  restore_files
  ! is_active volume-label.service || systemctl restart volume-label.service
}
