#!/bin/sh
# k8s_api: asks the API of Kubernetes on a node that has a key for it: then there is the file $key.
# shellcheck disable=SC2154,SC2086 # sections.sh sets $sudo: no word, or two
. ./checked.sh
. ./kubernetes.sh

find_kubernetes
# Of a user who is not root an own one, of an account that may only read: then sudo need not allow kubectl.
key="$HOME/.kube/config"
[ "$(must_say id -u)" != 0 ] && [ -r "$key" ] || key=$kubeconfig
has_key() { [ -e "$key" ] || [ -L "$key" ]; } # a link may lead where only root can look

[ ! -r "$key" ] || sudo=
client=$(kubernetes_client)
# A path, as it is: a command such as `get pods` asks for the list of all kinds first, and keeps it in a file.
api() {
  never_silent $sudo $client --kubeconfig "$key" --request-timeout=$((8 * time_scale))s get --raw "$1"
}
