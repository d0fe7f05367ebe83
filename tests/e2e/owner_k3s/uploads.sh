# shellcheck shell=bash disable=SC2154 # owner_k3s_test.sh sets the variables
# uploads: the cases of owner_k3s_test about what an upload costs, and whether it survives a power cut.

client() { "$program" lab exec --lab "$lab" -- "$top/tests/e2e/owner_k3s/client" "$files" "$user" "$(entry_address)" "$@" 2>>"$work/client.log"; }
median() { sort -n | awk '{all[NR] = $1} END {print all[int((NR + 1) / 2)]}'; }
holds() { awk "BEGIN {exit !($1)}"; } # EXPRESSION

# OpenCloud indexes a file and updates its folders for up to two seconds after its answer, and the next upload must not pay for that.
let_volume_rest() {
  plant prod 'until read -r now </sys/block/drbd0/stat && [ "$now" = "$before" ]; do before=$now; sleep 1.2; done; sync -f /srv/cloud'
}
timed_uploads() { # COUNT FILE
  local number
  for number in $(seq "$1"); do
    let_volume_rest
    client time "$2-$EPOCHSECONDS-$number" "$work/$2" || bad "an upload of $2 failed"
  done
}
# In four pieces, as OpenCloud's clients send one: Traefik ends a request whose body takes over a minute.
upload_video() { for piece in 1 2 3 4; do client time "$1-$piece" "$work/piece" || return; done; } # NAME
beside_a_video() {
  local video=video-$EPOCHSECONDS number=0 uploader
  upload_video "$video" >"$work/video.time" &
  uploader=$!
  while kill -0 $uploader 2>/dev/null; do
    client time "beside-$video-$((++number))" "$work/small" || bad "an upload beside the video failed"
    sleep 1
  done
  wait $uploader || bad "the video failed"
}

upload_times() { # LABEL: writes OUTPUT/LABEL.small, .photo and .beside, with the seconds of each upload
  local kind
  head -c 4096 /dev/urandom >"$work/small"
  head -c 5000000 /dev/urandom >"$work/photo"
  head -c 50000000 /dev/urandom >"$work/piece"
  check "uploads work" eventually 120 client write put first || return
  timed_uploads 9 small >"$output/$1.small"
  timed_uploads 5 photo >"$output/$1.photo"
  [ "${2:-}" != video ] || beside_a_video >"$output/$1.beside"
  for kind in "$output/$1".*; do say "${kind##*/}: median $(median <"$kind") s of: $(xargs <"$kind")"; done
  [ "${2:-}" != video ] || say "the video's pieces took: $(xargs <"$work/video.time") s"
}

flush_is_cheap() { # LABEL-WITHOUT LABEL-WITH
  local photo_on_line_s=2 # 5 MB at 20 Mbit/s
  added_s() { echo "$(median <"$output/$2.$3") - $(median <"$output/$1.$3")"; }
  check "a small upload takes at most 0.4 s longer: $(added_s "$@" small)" holds "$(added_s "$@" small) <= 0.4"
  check "a photo at most 1.5 times its time on the line: $(added_s "$@" photo)" holds "$(added_s "$@" photo) <= 1.5 * $photo_on_line_s"
}

# By turns, so that a change in this machine's speed hits both alike. With that header the proxy takes an upload for the service's own.
with_and_without_flush() { # writes OUTPUT/flushed.small and OUTPUT/passed.small
  local number kind
  head -c 4096 /dev/urandom >"$work/small"
  for number in $(seq 11); do
    let_volume_rest
    client time "flushed-$EPOCHSECONDS-$number" "$work/small" >&4 || bad "an upload failed"
    let_volume_rest
    client time "passed-$EPOCHSECONDS-$number" "$work/small" -H 'baggage: flush-proxy=prod' || bad "an upload failed"
  done 4>"$output/flushed.small" >"$output/passed.small"
  for kind in passed flushed; do say "$kind: median $(median <"$output/$kind.small") s of: $(xargs <"$output/$kind.small")"; done
  check "the flush adds at most 0.4 s" holds "$(median <"$output/flushed.small") - $(median <"$output/passed.small") <= 0.4"
}

# Takes the `steps` or the `restore` of the cluster file's runbook, without the harness.
by_hand() { # steps|restore
  if has_promoter; then
    [ "$1" = steps ] || node mirror /usr/local/sbin/fail-back
  elif [ "$1" = steps ]; then
    eventually 60 on_node mirror 'drbdadm primary r0' && node mirror 'systemctl start srv-cloud.mount' &&
      node load 'kubectl cordon prod && kubectl delete pod --selector app=cloud --force'
  else
    node load 'kubectl uncordon prod && kubectl scale deployment cloud --replicas=0 && kubectl delete pod --selector app=cloud' &&
      node mirror 'systemctl stop srv-cloud.mount cloud-primary.service' && eventually 30 on_node mirror 'drbdadm secondary r0' &&
      node prod 'systemctl reset-failed; systemctl start srv-cloud.mount' && node load 'place-pods default cloud prod'
  fi >>"$work/node.log" 2>&1
}
serves_from() { on_node "$1" 'mountpoint /srv/cloud' && client write put "is-served-$EPOCHSECONDS"; } # NODE

cut_after() { # WAY: appends to acknowledged and to unreadable
  local log=$work/cut$EPOCHSECONDS name found
  check "prod serves, with a second copy" eventually 300 is_ready_for_a_cut || return
  check "power is cut right after a $1" client until_cut "$1" "$log" "$program" lab power prod off --lab "$lab" || return
  by_hand steps
  check "mirror serves" eventually 240 serves_from mirror || return
  # Before prod boots, which takes mirror's processor. Only an answer counts, good or bad.
  while read -r name; do
    found=$(client state_of "$name") || { bad "no answer for $name"; return 1; }
    echo "$name" >>"$work/acknowledged"
    [ "$found" = readable ] || echo "$name: $found" >>"$work/unreadable"
  done <"$log"
  say "so far $(wc -l <"$work/unreadable") of $(wc -l <"$work/acknowledged") are unreadable $(paste -sd , "$work/unreadable")"
  "$program" lab power prod on --lab "$lab" >>"$work/node.log" 2>&1
  check "prod has all data again" eventually 600 has_two_copies && check "the failback" by_hand restore
}
has_two_copies() { on_node mirror 'drbdadm status r0 | grep -c disk:UpToDate | grep -x 2 && ! drbdadm status r0 | grep connection:'; }
is_ready_for_a_cut() { has_two_copies && serves_from prod; }

cuts() { # COUNT lose_nothing|lose_some
  local ways number
  read -ra ways <<<"$WAYS"
  : >"$work/acknowledged" >"$work/unreadable"
  for number in $(seq "$1"); do cut_after "${ways[(number - 1) % ${#ways[@]}]}" || return; done
  if [ "$2" = lose_some ]; then
    check "without the step, acknowledged files are lost" test -s "$work/unreadable"
  else
    check "everything acknowledged is readable on mirror" test -s "$work/acknowledged" -a ! -s "$work/unreadable"
  fi
  check "prod serves again" eventually 300 is_ready_for_a_cut
}
