#!/bin/sh
# api: every change of Kubernetes' `nodes`, `pods` or warning `events` ($1), a line of JSON each, as the API server tells it. All that there are
# come first.
# shellcheck disable=SC2046 # lists are split into words
. ../../../foundation/node_scripts/client.sh

renice -n 10 -p $$ >/dev/null 2>&1
[ -r "$kubeconfig" ] || { echo "no key for the API is here" >&2; exit 1; }
only=
[ "$1" != events ] || only='&fieldSelector=type%3DWarning'
exec $(kubernetes_client) --kubeconfig "$kubeconfig" --cache-dir=/dev/null get --raw "/api/v1/$1?watch=1$only" </dev/null
