#!/usr/bin/env bash
# sizes_test: how long the commands take that cut nobody off, before and after a cluster has got ten
# times its pods, files and packages. A benchmark.
# usage: sizes_test PROGRAM [--lab NAME] [--output FOLDER]     FOLDER keeps what the commands print
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
need_kubernetes
first_on_the_processors
topology=owner-k3s look_max=400
unset ERNSTFALL_OPENCLOUD
bring_lab_up

add_files() { # FIRST LAST: folders of a hundred
  plant prod "for folder in \$(seq $1 $2); do
    mkdir /srv/cloud/files/einstein/album-\$folder && cd /srv/cloud/files/einstein/album-\$folder &&
    head -c 409600 /dev/urandom | split -b 4096 && chown -R 33:33 . || exit; done; sync"
}
# They have no node, because two processors could not carry them.
add_pods() {
  # shellcheck disable=SC2016 # the node expands these
  plant load 'for number in $(seq $((9 * $(kubectl get pods -A --no-headers | wc -l)))); do
    echo "{apiVersion: apps/v1, kind: Deployment, metadata: {name: app-$number}, spec: {
      selector: {matchLabels: &labels {app: app-$number}}, template: {metadata: {labels: *labels},
      spec: {schedulerName: none, containers: [{name: app, image: lab/pod:1}]}}}}"
    echo ---; done | { echo ---; cat; } | kubectl create --validate=false -f -'
  printf 'ignore: [{rule: k8s.pod-ready, what: app-, reason: no node, until: "%s"}]\n' \
    "$(date -d '2 days' +%F)" >>"$cluster"
}
add_packages() { # NODE
  # shellcheck disable=SC2016 # the node expands these
  plant "$1" 'for number in $(seq $((9 * $(grep -c ^Package: /var/lib/dpkg/status)))); do
    printf "%s\n" "Package: extra-$number" "Status: install ok installed" "Maintainer: lab" \
      "Architecture: all" "Version: 1.$number" "Description: empty" ""
    done >/tmp/more && cat /tmp/more >>/var/lib/dpkg/status'
}
time_of() { # SIZE COMMAND...
  local began=$SECONDS status=0
  ernstfall "${@:2}" --cluster "$cluster" >"$work/$1-$2.log" 2>&1 || status=$?
  check "$1: $2 took $((SECONDS - began)) s, exit $status" test $status -le 2
}
time_all() { # SIZE
  time_of "$1" check
  time_of "$1" limits
  time_of "$1" rehearse --yes
  time_of "$1" gate --yes
  # The verdict cannot tell: this lab's pod can stray, which is a STOP also after the tests.
  check "$1: that time includes the gate's rehearsal" \
    grep -q 'confirmed: the copy is gone' "$work/$1-gate.log"
  time_of "$1" assess --yes
}

check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
  --user einstein --password-file "$files/password" || exit 1
add_files 1 10
time_all small
add_files 11 100
add_pods
for name in prod mirror load dash; do add_packages $name; done
time_all large
[ -z "$output" ] || cp "$work"/*.log "$cluster" "$output"
finish
