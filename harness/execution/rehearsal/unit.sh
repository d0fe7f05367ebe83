#!/bin/sh
# unit: writes confined copies of the service's systemd units.
. ./service.sh

capabilities='CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_FSETID CAP_KILL CAP_SETGID CAP_SETUID CAP_NET_BIND_SERVICE'
property() { say "$known" | sed -n "s/^$1=//p"; }

# Only settings that are known to stay inside: systemd applies others, like RuntimeDirectory= or "+", to the node itself.
own_settings() { # UNIT
  say Type=exec
  systemctl cat "$1" | sed -e '/^\s*[#;]/d' | sed -e ':more' -e '/\\$/{N; s/\\\n/ /; b more' -e '}' |
    awk '/^\[/ {wanted = /^\[Service\]/} wanted' | sed -E 's/^\s*(\w+)\s*=\s*/\1=/' |
    grep -E '^(Type|NotifyAccess|RemainAfterExit|ExecStart(Pre|Post)?|Environment|User|Group|SupplementaryGroups|WorkingDirectory|UMask|Limit\w+|(Load|Set)Credential\w*)=' |
    sed -E -e 's/^(Exec\w+=[-@:]*)\+/\1!/' -e 's/^Type=(dbus|simple)/Type=exec/' -e "s|^(LoadCredential\\w*=[^:]*:)/|\\1$root/|" \
      -e "s/%n/$1/g" -e "s/%N/${1%.service}/g" -e "s/%p/${1%%[@.]*}/g"
}
# systemd reads these files from outside, and they may be links into the volume. Their values are kept for masking.
own_environment() {
  property Environment | perl -ne 'print "$_\n" for /"[^"]*"|\S+/g' >>"$room/environment"
  property EnvironmentFiles | while read -r line; do
    file=$root$(chroot "$root" readlink -m "${line% (*}")
    case $line in *=yes\)) say "EnvironmentFile=-$file" ;; *) say "EnvironmentFile=$file" ;; esac
    grep -s '^[^#]' "$file" >>"$room/environment"
  done
}
own_folders() { # USER
  local kind name paths group
  for kind in Runtime:/run State:/var/lib Cache:/var/cache Logs:/var/log Configuration:/etc; do
    case $known in *"${kind%:*}Directory="[![:space:]]*) ;; *) continue ;; esac
    paths='' group=$(property Group)
    for name in $(property "${kind%:*}Directory"); do
      paths=$paths:${kind#*:}/$name
      chroot "$root" install -d -o "$1" -g "${group:-$(id -g "$1")}" -m "$(property "${kind%:*}DirectoryMode")" "${kind#*:}/$name"
    done
    say "Environment=$(say "${kind%:*}" | tr '[:lower:]' '[:upper:]')_DIRECTORY=${paths#:}"
  done
}
confinement() { # USER SETTINGS
  printf '%s\n' "RootDirectory=$root" "NetworkNamespacePath=$room/net" "CapabilityBoundingSet=$capabilities" MountAPIVFS=yes \
    PrivateDevices=yes PrivateIPC=yes ProtectKernelTunables=yes ProtectControlGroups=yes TemporaryFileSystem=/dev/shm:mode=1777
  awk '/^MemAvailable:/ {printf "MemoryMax=%.0fK\n", $2 * 0.8}' /proc/meminfo
  if property AmbientCapabilities | grep -q net_bind; then say AmbientCapabilities=CAP_NET_BIND_SERVICE; fi
  # Process ids are the node's, and a pid file on the volume holds the Primary's: no signals if they could hit a real process.
  if say "$2" | grep -qE '^Exec\w+=[-@:]*!' || grep -qsE "^Uid:\\s+$(id -u "$1")\\s" /proc/[0-9]*/status; then
    say 'SystemCallFilter=~kill:ESRCH rt_sigqueueinfo:ESRCH pidfd_send_signal:ESRCH'
  fi
}

# They are not started, but a real failover needs them.
check_units() { # UNIT...
  systemctl show -p Id -p LoadState -p What -- "$@" | awk -v RS= '{$1 = $1; print}' | while read -r line; do
    id=${line#*Id=} what=${line#*What=}
    case $line in *LoadState=loaded*) ;; *) defect "${id%% *} is not installed here, or masked" ;; esac
    case $what in /dev/drbd*) [ -e "${what%% *}" ] || defect "${id%% *} mounts ${what%% *}, which does not exist here" ;; esac
  done || exit
}

prepare_units() { # MOUNT "VARIABLE=VALUE..." UNIT...
  make_sandbox "$1"
  variable=$2 name=''
  shift 2
  for unit; do
    unit=${unit%.service}.service
    before=$name name=$prefix$unit
    known=$(systemctl show "$unit") || no "systemd does not answer"
    # shellcheck disable=SC2046 # a list
    check_units "$unit" $(property Requires | sed 's/"//g; s/\\\\/\\/g')
    ! say "$known" | grep -qE '^(ExecStart=.*(docker|podman|nerdctl|bin/snap|nspawn)|DynamicUser=yes|Root(Directory|Image)=.)' ||
      no "$unit brings its own container or user, and cannot be confined"
    user=$(property User) settings=$(own_settings "$unit")
    {
      say "$settings"
      say "Environment=$variable"
      own_environment
      own_folders "${user:-root}"
      confinement "${user:-root}" "$settings"
    } | write_unit "$name" "$before"
  done
}
