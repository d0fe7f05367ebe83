#!/usr/bin/env bash
# containers_test: a service in Docker Compose or Podman on DRBD, with the cluster file that `init` writes.
# usage: containers_test PROGRAM [--lab NAME] [--output FOLDER] CASE...     the first case is with_compose or with_podman
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
topology=$top/tests/e2e/topologies/containers.yaml look_max=180
bring_lab_up
at_exit() { [ -z "$output" ] || cp -r "$work"/{home.yaml,home/runs,*.log} "$output"; }

send() { "$program" lab ssh "$1" --lab "$lab" -- install -D /dev/stdin "$3" <"$top/tests/e2e/containers/$2"; } # NODE FILE PATH
# Images that each node made for itself would have different digests, which a rehearsal rejects.
copy_images_to_mirror() {
  local save=("$engine" save)
  [ "$engine" = docker ] || save+=(--multi-image-archive)
  "$program" lab ssh prod --lab "$lab" -- "${save[@]}" docker.io/lab/{cloud:{1,2,broken},store:1} |
    "$program" lab ssh mirror --lab "$lab" -- "$engine" load --quiet >/dev/null
}
replace_apache() { # NODE
  if [ "$1" = prod ]; then
    send prod make-images /root/make-images
    plant prod "/root/make-images $engine"
  else
    check "mirror gets the images" copy_images_to_mirror
  fi
  plant "$1" 'systemctl disable --now apache2'
}
write_cluster_file() {
  plant prod 'systemctl add-wants multi-user.target cloud-primary.service srv-cloud.mount && sync'
  plant mirror sync
  check "the container serves" eventually 60 on_node prod 'curl -f http://localhost:9200/status.php' || exit 1
  check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" --user einstein --password-file "$files/password" || exit 1
  check "finds the container" grep "containers: {engine: $engine, names: \[.*cloud" "$cluster"
}

with_compose() {
  engine=docker
  for node in prod mirror; do
    plant $node 'mkdir -p /etc/docker && echo "{\"iptables\": false, \"bridge\": \"none\"}" >/etc/docker/daemon.json &&
      systemctl reset-failed && systemctl enable docker && systemctl restart docker'
    replace_apache $node
    send $node compose.yaml /opt/home/docker-compose.yml
  done
  plant prod 'cd /opt/home && docker-compose up --detach'
  write_cluster_file
  check "and its backend" grep 'names: .*home_store_1' "$cluster"
  check "check warns of the restart policy" grep -q 'home_cloud_1: restart=always' "$work/init.log"
}

with_podman() {
  engine=podman
  for node in prod mirror; do
    plant $node 'docker ps -aq | xargs -r docker rm --force; systemctl disable --now docker.socket docker; sysctl net.ipv4.ip_forward=0'
    replace_apache $node
    plant $node 'podman create --replace --name cloud --network host --env OWN_SETTING=given --volume /srv/cloud:/srv/cloud lab/cloud:1'
  done
  plant prod 'podman start cloud'
  write_cluster_file
  check "check does not warn without a restart policy" test -z "$(grep restart= "$work/init.log")"
}

power_cut() {
  check "the attended power cut is conclusive" run kill-prod-attended || return
  say "$(jq -c '{outage_ms: .rto.upper_ms, failback_ms: .rto.way_back.upper_ms}' "$result")"
  check "the runbook brings users back, without a repair" json_has "$result" '.rto.recovered_by == "operator" and (.repairs | length) == 0' .why
  check "prod serves from the volume" on_node prod 'curl -f http://localhost:9200/status.php'
  check "mirror runs no container" not_seen mirror "$engine ps -q | grep ."
}

has_verdict() { ends_well "${@:2}" --cluster "$cluster" --yes && json_has "$result" ".verdict == \"$1\"" .why; } # VERDICT COMMAND...
rehearsal() {
  check "a rehearsal passes" has_verdict pass rehearse
  check "with the container on the copy" json_has "$result" '.rehearsals[0].steps.service.verdict == "pass"' .rehearsals
  check "nothing of it is left" not_seen mirror "$engine ps -a | grep ernstfall || ls /var/lib/ernstfall"
}
good_version() { check "a good version may go ahead" has_verdict pass try-upgrade --image lab/cloud:2; }
pulled_version() {
  local image=localhost:5000/cloud:2
  plant mirror "sed -i '/^auth:/,+3d' /etc/docker/registry/config.yml && systemctl restart docker-registry && docker tag lab/cloud:2 $image"
  check "only a registry has the new version" eventually 60 on_node mirror "docker push $image && docker rmi $image lab/cloud:2"
  check "it may go ahead" has_verdict pass try-upgrade --image $image --container home_cloud_1
  check "and is removed afterwards" not_seen mirror "docker image inspect $image"
}
broken_version() {
  check "a broken version may not" has_verdict violated try-upgrade --image lab/cloud:broken
  check "and its own words say why" json_has "$result" '.why | test("cannot read its settings")' .why
}

finds_it_dying() {
  ernstfall check --cluster "$cluster" >"$said" 2>&1
  has_said 'home_cloud_1 keeps ending on prod'
}
start_version() { # TAG
  plant prod "cd /opt/home && sed -i 's|lab/cloud:.*|lab/cloud:$1|' docker-compose.yml &&
    docker-compose up --detach"
}
keeps_dying() {
  said=$work/said.log
  start_version broken
  check "check sees a container that keeps dying" eventually 90 finds_it_dying || cat "$said" >&3
  check "and quotes why" has_said 'It ended with "error: this version cannot read its settings'
  start_version 1
  check "the old version serves again" \
    eventually 60 on_node prod 'curl -f http://localhost:9200/status.php'
}

for case in "$@"; do $case; done
finish
