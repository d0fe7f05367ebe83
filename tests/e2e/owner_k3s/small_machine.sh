# shellcheck shell=bash disable=SC2154 # the test sets the variable user
# small_machine: what two processors have to leave out with real OpenCloud.

# On a user-mode kernel an upload costs OpenCloud a second, so two processors cannot carry downloads and the block canary beside it.
lacks_processors() { [ "$user" = admin ] && [ "$(nproc)" -le 2 ]; }
# Nor can they carry OpenCloud's search, which walks the whole folder after each upload.
leave_search_out() {
  lacks_processors && not_seen prod 'grep -z ^OC_EXCLUDE_RUN_SERVICES /proc/$(pgrep -xo opencloud)/environ' || return 0
  look_max=300 plant load 'kubectl cordon mirror && kubectl set env deployment/cloud OC_EXCLUDE_RUN_SERVICES=search &&
    kubectl rollout status deployment/cloud && kubectl uncordon mirror'
  is_served_after without-search
}
for_this_machine() {
  lacks_processors || { cat; return; }
  sed '/probe: webdav.read/d; /load: canary.block/d; s/probe: http.get,/& rate_max: 2Hz,/'
}
# A class needs the block canary, so an assessment only slows it down.
with_lower_rates() {
  lacks_processors || { cat; return; }
  sed -e '/load: canary.block/s/rate: 10Hz/rate: 1Hz/' \
    -e '/rate/!s/probe: http.get,/& rate_max: 2Hz,/' \
    -e '/rate/!s/\(webdav.read\|webdav.write\|ledger.webdav\),/& rate_max: 0.25Hz,/'
}

# Real nodes share no processor. Here two do, so the one that serves users gets most of it.
favour() { # NODE...
  local name pid niceness
  "$program" lab status --lab "$lab" --json | jq -r '.nodes[] | "\(.name) \(.pid)"' |
    while read -r name pid; do
      niceness=-5
      [[ " $* " != *" $name "* ]] || niceness=-10
      echo $niceness 2>/dev/null >"/proc/$pid/autogroup"
    done
}
# prod and mirror share a CPU, so the one that boots would otherwise starve the one that serves.
favour_the_server_while() { # FILE-THAT-EXISTS
  local node server
  while [ -e "$1" ]; do
    for node in prod mirror; do
      [ "$node" != "${server:-}" ] && look_max=4 on_node $node 'mountpoint -q /srv/cloud' || continue
      server=$node
      break
    done
    favour "${server:-}"
    sleep 10
  done
}
