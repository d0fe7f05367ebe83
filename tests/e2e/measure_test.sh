#!/usr/bin/env bash
# measure_test: searches and ramps on the owner's cluster with a volume of 200 GiB, each held against curl.
# usage: measure_test PROGRAM [--lab NAME --topology FILE --output FOLDER] [capacity] [failover] ["space KIND"] ["memory KIND"] ["line KIND"] [twin]
# With --output, what is measured already is not measured again. "both_sides with_space photo HELD FAILED" skips the search.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/both_sides.sh"
first_on_the_processors
if [ -z "$topology" ]; then
  need_kubernetes
  topology=$work/large.yaml
  sed 's/size: 96MiB/size: 200GiB/' "$top/lab/topologies/owner-home-line.yaml" >"$topology"
fi
unset ERNSTFALL_OPENCLOUD
bring_lab_up
output=${output:-$work/runs}
page=$output/limits-$lab.json
dav=https://cloud.lab.test/remote.php/dav/files/einstein
head -c 5MB /dev/urandom >"$work/photo"
head -c 200MB /dev/urandom >"$work/video"
printf '%s\n' "user = einstein:$(cat "$files/password")" 'resolve = cloud.lab.test:443:10.77.0.13' >"$work/curlrc"

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2" </dev/null; }
in_lab() { "$program" lab exec --lab "$lab" -- "$@"; }
ask() { in_lab curl -K "$work/curlrc" -fsk --no-progress-meter -m 300 "$@" >/dev/null; }
measure() { ends_with_a_result "$output" "$work/$1.log" "$program" limits --lab "$lab" --runs "$output" --measure --only "$1"; }

# Sets `held` and `failed` to the levels on both sides of the limit; `failed` is empty if none broke.
search() { # SCENARIO KIND
  local name=$1 results status
  [ "$2" = video ] || name=$1-photos
  "$program" limits --lab "$lab" --runs "$output" --measure --only "$name" >"$work/$name.log" 2>&1
  status=$?
  results=("$output"/*Z-"$name"-suite/threshold.json)
  [ -e "${results[0]}" ] || results=("$output"/*Z-"$1"-suite/threshold.json) # no video broke, so photos need no search
  # The one level right at a limit may go either way. Only then is exit code 2 right. If that is the harmful end, no worse
  # level exists that could have failed, so curl is held against the end itself.
  check "$name is finished" json_has "${results[-1]}" '.threshold |
    if .end == "noisy" then (.mixed | length) == 1 and .inversions == [] and .last_held and (.first_failed or .mixed == [.to]) and '$status' <= 2
    else .confirmed and (.end == "found" or .end == "never-broke") and '$status' <= 1 end' .threshold.end || return
  read -r held failed < <(jq -r '.threshold | .mixed as $mixed |
    [.last_held.value, .first_failed.value // (.levels[] | select([.level] == $mixed) | .value) | values | floor] | @tsv' "${results[-1]}")
}

upload() { # KIND CURL-OPTION...
  ask -S "${@:2}" -T "$work/$1" "$dav/own" 2>"$work/curl.err" || { say "$(cat "$work/curl.err")"; return 1; }
}
curl_said() { grep -qF "$1" "$work/curl.err"; }
oom_kills() { node prod 'grep "^oom_kill " /proc/vmstat'; }
# HAProxy logs sD or sH when the service is silent for too long, and a health check that timed out.
log_failed_requests() {
  plant load 'grep -q httplog /etc/haproxy/haproxy.cfg ||
    { sed -i "/^defaults/a log stderr format raw daemon\noption httplog\noption dontlog-normal" /etc/haproxy/haproxy.cfg && systemctl restart haproxy; }'
  check "the service is reached" eventually 60 ask -m 5 -X PROPFIND -H 'Depth: 0' "$dav/"
}
stalls() { node load 'journalctl -t haproxy | grep -cE " s[DH](--)? |Layer[47] timeout"'; }
has_stalled_since() { [ "$(stalls)" -gt "$1" ]; } # EARLIER-STALLS

with_space() { # KIND BYTES
  plant prod "fallocate -l \$((\$(df -B1 --output=avail /srv/cloud | tail -n 1) - $2)) /srv/cloud/own-fill"
  local status=0
  upload "$1" || status=1
  ! curl_said 'error: 507' || status=$by_shortage
  plant prod 'rm /srv/cloud/own-fill'
  ask -X DELETE "$dav/own"
  plant prod 'sync -f /srv/cloud'
  return $status
}

with_memory() { # KIND PERCENT
  local status=0 earlier_kills earlier_stalls
  earlier_kills=$(oom_kills) earlier_stalls=$(stalls)
  "$program" lab ssh prod --lab "$lab" -- 'cat >/run/fill.pl' <"$top/tests/e2e/fill_memory.pl"
  plant prod "mkdir -p /run/own && mount -t tmpfs -o size=100% own /run/own &&
    systemd-run --collect --unit own-fill -p OOMScoreAdjust=1000 perl /run/fill.pl /run/own/fill $2"
  sleep 20 # as long as a shortage lasts before the user comes
  upload "$1" -m 120 || status=1
  [ $status = 1 ] || check "the shortage lasted" on_node prod 'systemctl is-active own-fill'
  check "the memory is free again" eventually 300 on_node prod 'systemctl stop own-fill; umount /run/own; ! mountpoint /run/own'
  check "and the service works" eventually 600 ask -m 5 -T /etc/passwd "$dav/own"
  if [ $status = 1 ] && { curl_said 'curl: (28)' || has_stalled_since "$earlier_stalls" || [ "$(oom_kills)" != "$earlier_kills" ]; }; then
    status=$by_shortage
  fi
  ask -X DELETE "$dav/own"
  return $status
}

# The second copy exists when mirror's own DRBD has written as much as the file has.
with_line() { # KIND BITS-PER-SECOND
  local wanted begun earlier_stalls status=0
  earlier_stalls=$(stalls)
  written_kib() { node mirror 'drbdsetup events2 --now --statistics r0' | grep -oP 'written:\K[0-9]+'; }
  has_arrived() { [ "$(written_kib)" -ge "$wanted" ]; }
  wanted=$(($(written_kib) + $(stat -c %s "$work/$1") / 1024))
  # shellcheck disable=SC2016 # for the node's shell
  local card='$(ip -o route get 10.77.0.12 | sed "s/.* dev //; s/ .*//")'
  plant prod "tc qdisc add dev $card root handle 1: htb && tc class add dev $card parent 1: classid 1:1 htb rate $2bit &&
    tc filter add dev $card parent 1: u32 match ip dst 10.77.0.12 flowid 1:1"
  begun=$SECONDS
  upload "$1" && plant prod 'systemd-run sync -f /srv/cloud' && eventually 300 has_arrived || status=1
  if [ $status = 0 ]; then
    [ $((SECONDS - begun)) -le 120 ] || status=$by_shortage
  elif curl_said 'curl: (28)' || eventually 5 has_stalled_since "$earlier_stalls"; then
    status=$by_shortage
  fi
  say "$((SECONDS - begun)) s until the second copy, or the failure"
  plant prod "tc qdisc del dev $card root"
  ask -X DELETE "$dav/own"
  return $status
}

space() { search threshold-data-space-prod "$1" && both_sides with_space "$1" "$held" "$failed"; }
memory() { search threshold-memory-prod "$1" && both_sides with_memory "$1" "$held" "$failed"; }
line() { search threshold-home-bandwidth "$1" && both_sides with_line "$1" "$held" "$failed"; }

agrees() { # NODE WAY: with about 20 s of curl, four at a time
  local ramp=".capacity[] | select(.node == \"$1\" and .of == \"$2\")" count begun rate
  count=$(jq "$ramp | .bits_per_s * 20 / 4e7 | ceil" "$page")
  ask -X MKCOL "$dav/loop/" && ask -T "$work/photo" "$dav/loop/0" && plant "$1" 'sync -f /srv/cloud' || return
  begun=$(date +%s%3N)
  if [ "$2" = uploads ]; then
    ask -Z --parallel-immediate --parallel-max 4 -T "$work/photo" "$dav/loop/[1-$count]" && plant "$1" 'sync -f /srv/cloud'
  else
    ask -Z --parallel-immediate --parallel-max 4 "$dav/loop/0?[1-$count]"
  fi || return
  rate=$((count * 40000000000 / ($(date +%s%3N) - begun)))
  ask -X DELETE "$dav/loop/"
  say "$2 on $1: $(jq "$ramp | .bits_per_s | floor" "$page") bit/s, and $rate by curl"
  json_has "$page" "$ramp | .bits_per_s / $rate - 1 | fabs <= 0.15" "$ramp | .end"
}

capacity() {
  check "capacity-prod" measure capacity-prod || return
  for way in downloads uploads; do check "$way agree with curl" agrees prod $way; done
}

failover() {
  check "capacity-mirror-attended" measure capacity-mirror-attended || return
  check "the page names the line" json_has "$page" '[.capacity[] | select(.node == "mirror") | .ran_out[0].resource] == ["line", "line"]' '[.capacity[].ran_out]'
  "$program" lab power prod off --lab "$lab"
  check "mirror takes over by hand" eventually 90 on_node mirror 'drbdadm primary r0 && systemctl start srv-cloud.mount'
  check "and serves" eventually 120 ask -m 5 -T /etc/passwd "$dav/served"
  for way in downloads uploads; do check "$way agree with curl" agrees mirror $way; done
  check "the lab is reset" "$program" lab reset --lab "$lab"
}

# The lab stands for a real cluster.
twin() {
  at_exit() { "$program" lab down --lab "$lab-plain-lim" --purge >/dev/null 2>&1; }
  # The lab's network reaches no package archive, so the twin's image is made from outside first.
  in_lab "$program" lab topology --like "$files/cluster-plain.yaml" >"$work/twin.yaml"
  check "a twin comes up" "$program" lab up --lab "$lab-plain-lim" --topology "$work/twin.yaml" || return
  at_exit
  local limits=(in_lab "$program" limits --cluster "$files/cluster-plain.yaml" --runs "$output")
  check "a ramp on the twin" ends_with_a_result "$output" "$work/twin.log" "${limits[@]}" --measure --only capacity-prod || return
  "${limits[@]}" --json >"$work/twin.json"
  check "what the line limits carries over, and nothing else" json_has "$work/twin.json" \
    '.capacity | map([.of, .from_twin, .carries_over]) == [["downloads", true, false], ["uploads", true, true]]' '[.capacity[].ran_out]'
}

[ $# -gt 0 ] || set -- capacity "space video" "space photo" "memory video" "memory photo" "line video" "line photo" failover
for case in "$@"; do log_failed_requests && $case; done
finish
