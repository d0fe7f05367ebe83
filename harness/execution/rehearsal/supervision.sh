#!/bin/sh
# supervision: what the kubelet would watch in the containers on the copy: their probes and their memory limits.
# The probes are run whenever a step looks at the service, and trial/kubelet_probes.cpp judges their answers.
# shellcheck disable=SC2154 # of service.sh, which sources this

# The kubelet probes the pod's own address, where a listener on loopback does not answer.
note_pod_address() { # ADDRESS
  say "$1" >"$room/pod-address"
  say "$1 this-pod" >>"$room/hosts"
}
probed_host() { # HOST, if the probe names one
  local address="${1:-127.0.0.2}"
  [ -n "$1" ] || [ ! -e "$room/pod-address" ] || read -r address <"$room/pod-address"
  case $address in *:*) say "[$address]" ;; *) say "$address" ;; esac
}

# Each prints what is wrong, if anything.
probe_http() { # SECONDS SCHEME HOST PORT PATH CURL-CONFIGURATION
  local host url status
  host=$(probed_host "$3")
  url=$2://$host:$4/${5#/}
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    status=$(printf '%s\n' "url = $(say "$url" | sed 's/ /%20/g')" "$6" silent globoff insecure \
      'noproxy = *' 'user-agent = "kube-probe"' 'write-out = "%{http_code} %{redirect_url}"' |
      inside curl -q --config - --max-time $(($1 * time_scale)) --output /dev/null)
    url=${status#* } status=${status%% *}
    # The kubelet follows a redirect only on the same host.
    case ${url#*://} in "$host"[:/]*) continue ;; esac
    case $status in
      2?? | 3??) ;;
      000 | '') say "no answer at the pod's address within $1 s" ;;
      *) say "HTTP $status, expected 200 to 399" ;;
    esac
    return
  done
  say "more than ten redirects"
}
probe_tcp() { # HOST PORT
  inside perl -MIO::Socket::IP -e 'exit !IO::Socket::IP->new(shift)' "$(probed_host "$1"):$2" ||
    say "nothing listens on port $2 of the pod's address"
}
probe_exec() { # SECONDS CONTAINER-NUMBER COMMAND...
  seconds=$1 container=$prefix$2
  shift 2
  timeout $((seconds * time_scale)) "$keep/runc" --root "$room/containers" exec "$container" "$@" </dev/null >/dev/null 2>&1 ||
    say "its command ends with status $?, expected 0"
}

look_at() { # NAME PROBE ARGUMENT...: notes its answer, if that has changed
  local name="$1" wrong last=''
  shift
  wrong=$("$@")
  [ ! -e "$room/probe-$name" ] || read -r last <"$room/probe-$name"
  [ "$last" != "${wrong:-pass}" ] || return 0
  say "${wrong:-pass}" >"$room/probe-$name"
  read_clock
  say "probe $name $((now_ms - probed_since_ms)) ${wrong:-pass}" >>"$room/probed"
}
begin_probing() {
  rm -f "$room"/probe-*
  : >"$room/probed"
  say "$now_ms" >"$room/probed-since"
}
look_at_probes() {
  [ -s "$room/probes" ] || return 0
  read -r probed_since_ms <"$room/probed-since"
  # shellcheck source=/dev/null
  . "$room/probes"
}
probe_while() { # COMMAND...
  : >"$room/probing"
  while [ -e "$room/probing" ] && kill -0 $$; do
    look_at_probes
    sleep 1
  done </dev/null >/dev/null 2>&1 &
  "$@"
  rm "$room/probing"
  wait $!
}
# A probe may pass later than the user's request does.
say_probes() {
  [ -s "$room/probes" ] || return 0
  for _ in $(seq $((30 * time_scale))); do
    look_at_probes
    grep -qvx pass "$room"/probe-* || break
    is_running
    sleep 1
  done
  cat "$room/probed"
}

# Ends the step if the kernel has killed a process at a container's own limit. What a container writes outside its volumes
# counts as its memory here, but not on a real node.
keeps_memory_limit() {
  [ -e "$keep/runc" ] || return 0
  # shellcheck disable=SC2046 # three numbers
  set -- $(dmesg | awk -v ours="for /$mark-" '
    /memory: usage .* limit / {limit = $0; sub(/.* limit /, "", limit); limit += 0}
    /Memory cgroup stats for/ {reads = index($0, ours)}
    reads && $(NF - 1) ~ /(^|:)(anon|rss)$/ {own = $NF}
    reads && $(NF - 1) == "shmem" {printf "%.0f %.0f %.0f\n", limit / 1024, own / 1024, $NF / 1024; exit}')
  [ $# -gt 0 ] || return 0
  [ $((4 * $3)) -lt "$2" ] || no "it was killed at its memory limit of $1 MiB, but $(($3 / 1024)) MiB of that were files that a real node keeps on disk"
  defect "it outgrows its memory limit of $1 MiB, and is killed; raise the limit"
}
