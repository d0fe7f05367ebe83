#!/bin/sh
# client: kubectl, with the key that lies on a control node for root.
# shellcheck disable=SC2046 # lists are split into words
. ./checked.sh
. ./kubernetes.sh

find_kubernetes
# kubectl's cache goes when it is done. Without one it asks what the API has again for each kind of object, and then waits
# for its own limit of questions: a minute instead of a second.
kube() { # SECONDS WORDS...
  seconds=$(($1 * ${time_scale:-1}))
  shift
  cache=$(mktemp -d /run/kubectl.XXXXXX 2>/dev/null) || cache=/dev/null
  local check=
  [ "$1 ${2:-}" != 'get --raw' ] || check=never_silent
  $check timeout "$seconds" $(kubernetes_client) --kubeconfig "$kubeconfig" --cache-dir="$cache" --request-timeout="${seconds}s" "$@"
  answer=$?
  [ "$cache" = /dev/null ] || command rm -rf "$cache"
  return $answer
}
