#!/bin/sh
# service: the steps of a rehearsal that run the real service on the copy. It gets a network of its own, no devices, no
# capability to administer anything, and an overlay of the node's files: its writes end in our room, and the sockets of
# systemd, D-Bus and containerd are dead files there.
. ./copy.sh
. ./supervision.sh

root=$room/root log=$room/log
# An upgrade trial starts the service several times, and its units need other names each time.
prefix=$mark-service-$(cat "$room/round" 2>/dev/null)
inside() { nsenter --net="$room/net" "$@"; }
# Steps time themselves, because the way to this node and back is no part of a real start. This starts no process.
read_clock() { # sets $now_ms
  read -r now_ms _ </proc/uptime
  now_ms=$((${now_ms%.*} * 1000 + 1${now_ms#*.} * 10 - 1000))
}

copy_sectors() { # read and written so far
  sync -f "$room/copy"
  awk '{print $3, $7}' "/sys/dev/block/$(dm_number "$mark")/stat"
}

overlay() { # LOWER TARGET
  local layer
  layer=$(mktemp -d "$room/layer.XXXXXX") && mkdir -p "$layer/upper" "$layer/work" "$2" &&
    chown --reference="$1" "$layer/upper" && chmod --reference="$1" "$layer/upper" &&
    mount -t overlay -o "nodev,lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" "$mark" "$2"
}
make_sandbox() { # MOUNT
  [ ! -e "$root" ] || return 0
  need curl curl
  need ss iproute2
  : >"$room/net"
  # Every address is local: the service can listen on its usual one, and what it calls refuses at once.
  unshare --net="$room/net" sh -c 'ip link set lo up && ip route add local default dev lo' || no "no private network can be made here"
  cat >"$room/calls.pl" <<'EOF'
. ./outside_calls.pl
EOF
  systemd-run --quiet --collect --unit="$mark-service-calls" --property=Type=forking \
    nsenter --net="$room/net" perl "$room/calls.pl" "$room/calls" "$(uname -n)" || no "nothing would see whom the service calls"
  overlay / "$root" || no "no overlay of / can be made here"
  awk '$3 ~ /^(ext[234]|xfs|btrfs|zfs|f2fs)$/ || $2 == "/run" {print $2}' /proc/mounts | sort -u |
    grep -vE '^/$|^/run/|/(kubelet|docker|containerd|containers)/|[\\,:]' | while read -r other; do
    # An overlay holds its device open, and another DRBD resource could not be demoted.
    ! lsblk -nso NAME "$(findmnt -nfv -o SOURCE "$other")" 2>/dev/null | grep -q drbd || continue
    [ ! -d "$other" ] || overlay "$other" "$root$other" || no "no overlay of $other can be made here"
  done || exit
  # They would lead the copy's service to the node's own processes.
  find "$root/run" -maxdepth 3 -name '*.pid' -delete
  set -- "$root$(readlink -m "$1")"
  mkdir -p "$1" && mount --bind "$room/copy" "$1" || no "the copy cannot be put in place"
  say "$1" >"$room/volume-place"
}

write_unit() { # NAME AFTER; its own settings come from stdin
  (umask 077 && : >"$log" && : >"/run/systemd/system/$1")
  {
    printf '%s\n' '[Unit]' 'Description=ernstfall: rehearsal' DefaultDependencies=no "After=$2" '[Service]'
    cat
    printf '%s\n' "StandardOutput=append:$log" KillSignal=SIGKILL TimeoutStartSec=infinity OOMScoreAdjust=1000 CPUWeight=50
  } >"/run/systemd/system/$1"
  say "$1" >>"$room/units"
}

# The login is a line of curl's configuration, so that it is in no process list. Nobody else is on this network, and the
# certificate is often the ingress's business, so it is not verified.
curl_config() { # ADDRESS:PORT LOGIN
  printf '%s\n' "$2" silent globoff insecure 'noproxy = *' "connect-to = \"::$1\"" 'header = "X-Forwarded-Proto: https"'
}
fetch() { # SCHEME ADDRESS:PORT HOST LOGIN PATH: prints the status
  rm -f "$room/body"
  curl_config "$2" "$4" | inside curl -q --config - --max-time $((10 * time_scale)) --output "$room/body" --write-out '%{http_code}' "$1://$3$5"
}
listeners() { # PORT, or 0 for those that other machines could reach; or else the usual ones behind a local proxy
  inside ss -Hltn | awk -v wanted="$1" '{
    port = $4; sub(/.*:/, "", port); public = $4 !~ /^(127\.|\[::1\])/
    if (wanted ? port != wanted : !public && port !~ /^(80|443|8080|8443|9200)$/) next
    sub(/^(\*|0\.0\.0\.0)/, "127.0.0.1", $4); sub(/^\[::\]/, "[::1]", $4); print $4 }' | sort -u
}
# A service that cannot reach something tends to log its credentials. The harness masks those of a pod.
# shellcheck disable=SC2120 # cut.sh passes the argument
without_secrets() { # [whole]
  cat >"$room/quotable.pl" <<'EOF'
. ../../foundation/node_scripts/quotable.pl
EOF
  perl "$room/quotable.pl" "$room" "$@"
}
quotable() {
  sed -e '/connect to .*bus\|world-inaccessible/d' -e '2,${/: Failed with result\|ernstfall: rehearsal/d}' -e "s|$root||g" -e "s/$prefix//g" | grep . | head -n 2 | without_secrets | one_line 2
}
reason_in() { # LOG HARMLESS-LOG [first]
  cat >"$room/reason.pl" <<'EOF'
. ../../foundation/node_scripts/reason.pl
EOF
  perl "$room/reason.pl" "$@"
}
last_words() {
  { reason_in "$log" "$room/harmless-log"
    journalctl -q -o cat -p warning -n 20 -u "$prefix*"; } | quotable
}
is_expected() { # STATUS SHA256
  case $1:$2 in
    207: | 405:) ;;
    *:) return 1 ;;
    *) sha256sum "$room/body" 2>/dev/null | grep -q "^$2" ;;
  esac
}
# Without SHA256, PATH is a folder, and it is enough that the user may ask for its content.
find_endpoint() { # PORT HOST LOGIN PATH SHA256: sets $answer
  [ -n "$5" ] || set -- "$1" "$2" "$(printf '%s\n' "$3" 'request = PROPFIND' 'header = "Depth: 0"')" "$4" ''
  for place in $(listeners "$1"); do
    # A database would log each of our requests.
    case ${place##*:} in 3306 | 5432 | 6379) [ "$1" != 0 ] || continue ;; esac
    for scheme in http https; do
      status=$(fetch $scheme "$place" "$2" "$3" "$4")
      case $status in 000 | 3?? | 400) continue ;; esac
      if is_expected "$status" "$5"; then say "$scheme $place" >"$room/endpoint"; answer=good; return; fi
      answer=$status
      break
    done
  done
}
# Sets $failing to the name and last words of a companion that keeps ending.
find_failing_companion() {
  failing=''
  [ -e "$room/companions" ] || return 0
  while read -r unit title _; do
    [ "$(systemctl show --value -p NRestarts "$unit")" -ge 2 ] || continue
    failing="$title keeps ending: $(log=$room/log-$title last_words)"
  done <"$room/companions"
}
# In a real failover it would have reached them, so its failure proves nothing.
unless_it_called_others() { # defect|no WHY
  touch "$room/harmless-calls" "$room/hosts"
  find_failing_companion
  set -- "$1" "${failing:+$failing; }$2"
  # After a cut, the harness asks instead whether it starts without them on a flushed copy.
  [ -z "${is_after_cut:-}" ] || defect "$2"
  others=$(grep -vxFf "$room/harmless-calls" "$room/calls" |
    awk -F '[ :]' 'FILENAME != "-" {ours[$1]; next} !($1 in ours)' "$room/hosts" - |
    head -n 3 | paste -sd ' ')
  [ -z "$others" ] || no "it called other machines, which the private network does not have ($others): $2"
  "$@"
}
# False while it is starting; ends the step if the service has ended.
# shellcheck disable=SC2046 # a list of units
is_running() {
  case $(systemctl show -p ActiveState -p Result -p Job -p ExecMainStatus $(cat "$room/units")) in
    *oom-kill*) no "it ran out of memory" ;;
    *Status=137*) keeps_memory_limit; no "it was killed, most likely for lack of memory" ;;
    *=failed*) unless_it_called_others defect "$(last_words)" ;;
    *Job=[0-9]*) return 1 ;;
    *=activ*) ;;
    *) unless_it_called_others defect "it ended: $(last_words)" ;;
  esac
}
# Looking takes processor time from the service, so a slow node looks less often.
pause_after() { # MILLISECONDS that the look took: sets $pause_ms
  pause_ms=$(($1 < 50 ? 200 : $1 > 500 ? 2000 : 4 * $1))
  sleep "${pause_ms}e-3"
}
# Prints what its probes have answered, and then the milliseconds until it served.
# Called again, it starts what has ended, and goes on waiting for the rest.
# shellcheck disable=SC2046 # a list of units
start_service() { # SECONDS, then as for find_endpoint
  read_clock
  seconds=$1 began=$now_ms pause_ms=0 answer=
  shift
  begin_probing
  systemctl reset-failed $(cat "$room/units") 2>/dev/null # it fails for a unit that is not loaded
  systemctl start --no-block $(cat "$room/units") || no "systemd does not take the unit"
  while read_clock; [ $((now_ms - began)) -lt $((seconds * 1000)) ]; do
    looked=$now_ms
    [ "$answer" = good ] || find_endpoint "$@"
    read_clock
    # On average it was ready in the middle of the last pause.
    if is_running && [ "$answer" = good ]; then
      took_ms=$((now_ms - began - pause_ms / 2))
      say_probes
      keeps_memory_limit
      say $took_ms
      return
    fi
    look_at_probes
    read_clock
    pause_after $((now_ms - looked))
  done
  keeps_memory_limit
  case $answer in
    '' | good | 425 | 50[234]) unless_it_called_others no "it was still starting after $seconds s (start_max)" ;;
    200) defect "it serves the file with other content" ;;
    *) unless_it_called_others defect "it answers HTTP $answer when the user asks for a file" ;;
  esac
}
hash_served() { # HOST LOGIN PATH...
  read -r scheme place <"$room/endpoint"
  host=$1 login=$2
  shift 2
  for path; do
    [ "$(fetch "$scheme" "$place" "$host" "$login" "$path")" != 200 ] || sha256sum <"$room/body" | cut -c 1-64
  done
}
