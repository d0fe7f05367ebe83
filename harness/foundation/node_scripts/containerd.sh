#!/bin/sh
# containerd: where the runtime of Kubernetes is on this node. Call find_kubernetes first.
. ./kubernetes.sh

# K3s keeps BusyBox beside ctr and runc, so these folders must not stay in PATH.
runtime_path() { echo "$kubernetes_data/data/current/bin:$kubernetes_data/bin:$PATH"; }

containerd_socket() {
  for socket in /run/k3s/containerd/containerd.sock /run/k0s/containerd.sock \
    /run/containerd/containerd.sock; do
    [ ! -S $socket ] || break
  done
  echo $socket
}
