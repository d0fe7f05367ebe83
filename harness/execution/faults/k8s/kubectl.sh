#!/bin/sh
# kubectl: which kubectl with which key.
# shellcheck disable=SC2046 # lists are split into words
. ../node.sh
. ../../../foundation/node_scripts/client.sh

kube_ready() { # the tools, the key and an API that answers
  kubernetes_client >/dev/null || no "neither kubectl nor k3s is installed here (package kubernetes-client, or K3s)"
  need timeout coreutils
  [ -r "$kubeconfig" ] || no "no key for the API is here: neither K3s's k3s.yaml nor RKE2's rke2.yaml nor kubeadm's admin.conf"
  why=$(kube 10 get --raw /readyz 2>&1 >/dev/null) || no "the API is not ready: $why"
}
