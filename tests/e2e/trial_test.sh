#!/usr/bin/env bash
# trial_test PROGRAM [OPTIONS] CASE...: `ernstfall try-upgrade` on a lab. Each case is a function in trial/, with its
# arguments. The options are those of lab_functions.sh.
set -uo pipefail
. "$(dirname "$0")/lab_functions.sh"
. "$(dirname "$0")/rehearsal_functions.sh"
. "$(dirname "$0")/rehearsal/interruptions.sh"
. "$(dirname "$0")/trial/units.sh"
. "$(dirname "$0")/trial/pods.sh"
. "$(dirname "$0")/trial/opencloud.sh"

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -ec "$2"; }
trial() { # EXIT-CODE OPTION...
  dead_man=60s begin_harness try-upgrade --cuts "${cuts:-1}" "${@:2}"
  ends_unnoticed "$1"
}
trial_has() { check "$1" json_has "$result" ".trial | $1" .trial; }
not_recorded() { check "\"$1\" is nowhere in the run's folder or output" test -z "$(grep -rlF "$1" "$runs/latest/" "$result" "$work/log")"; }
kill_trial() { # STEP OPTION...: in the step after this one
  begin_harness try-upgrade "${@:2}"
  reaches "${1/-/ }:"
  sleep 0.5
  kill_harness
  recovers
}

# What lies outside the copy: the files on the Primary and on the standby's real disk, host paths, and images.
outside() {
  node prod 'sync; find /srv/cloud/kept -type f -exec sha256sum {} +' &&
    node mirror 'disk=$(drbdadm sh-ll-dev r0); blockdev --flushbufs "$disk"; debugfs -c -R "cat /kept/file" "$disk" 2>/dev/null | sha256sum
      find /opt /etc/apache2 /usr/local/sbin /var/lib/rancher/k3s/agent/containerd/*.content/blobs -type f 2>/dev/null | sort | xargs sha256sum
      ls /var/lib/rancher/k3s/agent/containerd/*.overlayfs/snapshots /var/lib/rancher/k3s/agent/containerd/*.content/ingest 2>/dev/null || exit 0
      '"$ctr namespaces list; $ctr -n k8s.io images list"
} </dev/null
remember_outside() {
  plant prod 'mkdir -p /srv/cloud/kept && head -c 100000 /dev/urandom >/srv/cloud/kept/file && fsfreeze -f /srv/cloud && fsfreeze -u /srv/cloud'
  plant mirror 'date >/opt/kept'
  outside >"$work/outside"
  check "both replicas have the file" test "$(head -n 2 "$work/outside" | cut -c 1-64 | uniq -d | wc -l)" = 1
}
outside_is_the_same() { check "nothing has changed outside the copy" diff "$work/outside" <(outside); }

! grep -qs '^k3s:' "$topology" || need_kubernetes
case $* in *opencloud*) need_two_openclouds ;; esac
bring_lab_up
for one; do
  say "== $one"
  $one
done
finish
