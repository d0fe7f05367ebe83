#!/bin/sh
# service: the steps of a rehearsal that run the real service on the copy. It gets a network of its own, no devices, no
# capability to administer anything, and an overlay of the node's files: its writes end in our room, and the sockets of
# systemd, D-Bus and containerd are dead files there.
. ./copy.sh

root=$room/root
capabilities='CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_FSETID CAP_KILL CAP_SETGID CAP_SETUID CAP_NET_BIND_SERVICE'
inside() { nsenter --net="$room/net" "$@"; }

overlay() { # LOWER TARGET
  local layer
  layer=$(mktemp -d "$room/layer.XXXXXX") && mkdir -p "$layer/upper" "$layer/work" "$2" &&
    chown --reference="$1" "$layer/upper" && chmod --reference="$1" "$layer/upper" &&
    mount -t overlay -o "nodev,lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" "$mark" "$2"
}
make_sandbox() { # MOUNT
  need curl curl
  need ss iproute2
  : >"$room/net"
  # Every address is local: the service can listen on its usual one, and what it calls refuses at once.
  unshare --net="$room/net" sh -c 'ip link set lo up && ip route add local default dev lo' || no "no private network can be made here"
  overlay / "$root" || no "no overlay of / can be made here"
  awk '$3 ~ /^(ext[234]|xfs|btrfs|zfs|f2fs)$/ || $2 == "/run" {print $2}' /proc/mounts | sort -u |
    grep -vE '^/$|^/run/|/(kubelet|docker|containerd|containers)/|[\\,:]' | while read -r other; do
    [ ! -d "$other" ] || overlay "$other" "$root$other" || no "no overlay of $other can be made here"
  done || exit
  # They would lead the copy's service to the node's own processes.
  find "$root/run" -maxdepth 3 -name '*.pid' -delete
  set -- "$root$(readlink -m "$1")"
  mkdir -p "$1" && mount --bind "$room/copy" "$1" || no "the copy cannot be put in place"
}

# Only settings that are known to stay inside: systemd applies others, like RuntimeDirectory= or "+", to the node itself.
own_settings() { # UNIT
  systemctl cat "$1" | sed -e '/^\s*[#;]/d' | sed -e ':more' -e '/\\$/{N; s/\\\n/ /; b more' -e '}' |
    awk '/^\[/ {wanted = /^\[Service\]/} wanted' | sed -E 's/^\s*(\w+)\s*=\s*/\1=/' |
    grep -E '^(Type|NotifyAccess|RemainAfterExit|ExecStart(Pre|Post)?|Environment(File)?|User|Group|SupplementaryGroups|WorkingDirectory|UMask|Limit\w+|(Load|Set)Credential\w*)=' |
    sed -E -e 's/^(Exec\w+=[-@:]*)\+/\1!/' -e 's/^Type=dbus/Type=exec/' -e "s|^(EnvironmentFile=-?)/|\\1$root/|" \
      -e "s/%n/$1/g" -e "s/%N/${1%.service}/g" -e "s/%p/${1%%[@.]*}/g"
}
own_folders() { # PROPERTIES
  local kind name user
  user=$(say "$1" | sed -n 's/^User=//p')
  for kind in Runtime:/run State:/var/lib Cache:/var/cache Logs:/var/log; do
    for name in $(say "$1" | sed -n "s/^${kind%:*}Directory=//p"); do
      chroot "$root" install -d -o "${user:-root}" "${kind#*:}/$name"
      say "Environment=$(say "${kind%:*}" | tr '[:lower:]' '[:upper:]')_DIRECTORY=${kind#*:}/$name"
    done
  done
}
write_unit() { # NAME AFTER; its own settings come from stdin
  (umask 077 && : >"$room/log" && : >"/run/systemd/system/$1")
  {
    printf '%s\n' '[Unit]' 'Description=ernstfall: rehearsal' DefaultDependencies=no "After=$2" '[Service]'
    cat
    printf '%s\n' "StandardOutput=append:$room/log" KillSignal=SIGKILL TimeoutStartSec=infinity OOMScoreAdjust=1000 CPUWeight=50
  } >"/run/systemd/system/$1"
  say "$1" >>"$room/units"
}
prepare_units() { # MOUNT VARIABLE=VALUE UNIT...
  make_sandbox "$1"
  variable=$2 name=''
  shift 2
  for unit; do
    unit=${unit%.service}.service before=$name name=$mark-service-$unit
    known=$(systemctl show "$unit")
    say "$known" | grep -qx LoadState=loaded || defect "$unit is not installed here, or masked"
    ! say "$known" | grep -qE '^(ExecStart=.*(docker|podman|nerdctl|bin/snap|nspawn)|DynamicUser=yes|Root(Directory|Image)=.)' ||
      no "$unit brings its own container or user, and cannot be confined"
    {
      own_settings "$unit"
      own_folders "$known"
      say "Environment=$variable"
      printf '%s\n' "RootDirectory=$root" "NetworkNamespacePath=$room/net" "CapabilityBoundingSet=$capabilities" MountAPIVFS=yes \
        PrivateDevices=yes PrivateIPC=yes ProtectKernelTunables=yes ProtectControlGroups=yes TemporaryFileSystem=/dev/shm:mode=1777
      if say "$known" | grep -q '^AmbientCapabilities=.*net_bind'; then say AmbientCapabilities=CAP_NET_BIND_SERVICE; fi
    } | write_unit "$name" "$before"
  done
}

# The login is a line of curl's configuration, so that it is in no process list. Nobody else is on this network, and the
# certificate is often the ingress's business, so it is not verified.
fetch() { # SCHEME ADDRESS:PORT HOST LOGIN PATH: prints the status
  rm -f "$room/body"
  say "$4" | inside curl -q --config - --silent --globoff --insecure --noproxy '*' --max-time 10 --connect-to "::$2" \
    --header 'X-Forwarded-Proto: https' --output "$room/body" --write-out '%{http_code}' "$1://$3$5"
}
listeners() { # PORT, or 0 for those that other machines could reach; or else the usual ones behind a local proxy
  inside ss -Hltn | awk -v wanted="$1" '{
    port = $4; sub(/.*:/, "", port); public = $4 !~ /^(127\.|\[::1\])/
    if (wanted ? port != wanted : !public && port !~ /^(80|443|8080|8443|9200)$/) next
    sub(/^(\*|0\.0\.0\.0)/, "127.0.0.1", $4); sub(/^\[::\]/, "[::1]", $4); print $4 }' | sort -u
}
last_words() {
  { grep -iE 'error|fatal|fail|cannot|could not|no such' "$room/log" || tail -n 2 "$room/log"
    journalctl -q -o cat -p warning -n 20 -u "$mark-service-*"; } | sed -e '/connect to .*bus\|world-inaccessible/d' -e "s|$root||g" -e "s/$mark-service-//g" | one_line 2
}
# shellcheck disable=SC2046 # a list of units
start_service() { # SECONDS PORT HOST LOGIN PATH SHA256
  limit=$(($(date +%s) + $1)) answer=
  systemctl start --no-block $(cat "$room/units") || no "systemd does not take the unit"
  while [ "$(date +%s)" -lt $limit ]; do
    for place in $(listeners "$2"); do
      for scheme in http https; do
        status=$(fetch $scheme "$place" "$3" "$4" "$5")
        case $status in 000 | 3?? | 400) continue ;; esac
        if sha256sum "$room/body" 2>/dev/null | grep -q "^$6"; then say "$scheme $place" >"$room/endpoint"; return; fi
        answer=$status
        break
      done
    done
    states=$(systemctl show -p ActiveState -p Result -p Job $(cat "$room/units"))
    case $states in
      *oom-kill*) no "it ran out of memory" ;;
      *=failed*) defect "$(last_words)" ;;
      *=activ* | *Job=[0-9]*) sleep 0.2 ;;
      *) defect "it ended: $(last_words)" ;;
    esac
  done
  case $answer in
    '' | 425 | 50[234]) no "it did not answer within $1 s (start_max)" ;;
    200) defect "it serves the file with other content" ;;
    *) defect "it answers HTTP $answer when the user asks for a file" ;;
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
