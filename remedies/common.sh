#!/bin/sh
# What the scripts of all steps share. Each defines apply, undo and in_place, and may define more:
# see docs/reference/remedy-file.md.

# The files as they were before this script; another of the same step may run on this node too.
kept=/var/lib/ernstfall-remedies/$remedy/$part
# What one node makes and another needs. step.sh copies these over SSH, so no key is in a plan's files.
keys=/var/lib/ernstfall-remedies/$remedy/keys

say_refusal() { # REASON
  # A plan's list has room for one line, and further ones may be text to paste.
  if [ "${action:-}" = can_apply ] && [ "$(printf '%s\n' "$1" | wc -l)" -gt 1 ]; then
    set -- "$(printf '%s\n' "$1" | head -n 1) ... (the step prints the rest when it refuses)"
  fi
  echo "$remedy on $node: $1" >&2
}
die() { say_refusal "$*"; exit 1; }
# For a refusal that the owner cannot mend short of building another cluster: `plan` then does not offer the step.
does_not_fit() { say_refusal "$*"; exit 78; }

within() { # SECONDS COMMAND...: tries until it succeeds
  until_s=$(($(date +%s) + $1)) tell_s=$(($(date +%s) + 10))
  shift
  until "$@"; do
    [ "$(date +%s)" -lt $until_s ] || die "waited in vain for: $*"
    if [ "$(date +%s)" -ge $tell_s ]; then
      tell_s=$until_s
      echo "$remedy on $node: waits up to $((until_s - $(date +%s))) s more for: $*" >&2
    fi
    sleep 1
  done
}

. ./files.sh

make_key() { # NAME COMMAND...: what it prints, unless there is one from an earlier attempt
  key=$keys/$1
  shift
  [ ! -s "$key" ] || return 0
  (umask 077 && mkdir -p "$keys" && "$@" >"$key.new" && sync "$key.new" && mv "$key.new" "$key") || die "cannot make $key"
}
need_key() { [ -s "$keys/$1" ] || die "$keys/$1 is missing; step.sh copies it here"; } # NAME

is_running() { # UNIT: now, and after a restart of the node
  systemctl -q is-active "$1" && systemctl -q is-enabled "$1"
}
# A busy systemd lets a question time out, and that must not count as "no".
is_enabled() { # UNIT
  case $(systemctl is-enabled "$1" 2>/dev/null) in
    enabled) return 0 ;;
    '') [ "$(systemctl show -p LoadState --value "$1")" = not-found ] || die "systemd does not say whether $1 is enabled" ;;
  esac
  return 1
}
is_stopped() { # UNIT...: all of them, and systemd has answered
  ! complaint=$(systemctl -q is-active "$@" 2>&1) && [ -z "$complaint" ]
}
is_active() { # UNIT
  ! is_stopped "$1" && { [ -z "$complaint" ] || die "systemd does not say whether $1 runs: $complaint"; }
}
# A renewal that has changed no file restarts nothing.
start_unit() { # UNIT...
  ! is_renewal || for unit; do is_enabled "$unit" || echo "$unit" >>"$attempt/new-units"; done
  systemctl -q enable "$@"
  if is_renewal && [ ! -e "$attempt/changed" ]; then
    systemctl start "$@"
  else
    for unit; do on_revert "! is_enabled $unit || systemctl restart $unit"; done
    systemctl restart "$@"
  fi
}
# After an update of a library, needrestart would restart these and so cut users off.
spare_from_needrestart() { # BEGINNING-OF-UNIT...
  {
    echo "# From the step $remedy: a restart of these cuts users off, so choose the time yourself."
    # shellcheck disable=SC2016 # Perl's variable
    printf '$nrconf{override_rc}{qr(^%s)} = 0;\n' "$@"
  } | put "/etc/needrestart/conf.d/$remedy-${part%.sh}.conf"
}
put_unit() { # NAME DESCRIPTION RESTART-DELAY UNIT-LINE...; the lines of its section [Service] on standard input
  put "/etc/systemd/system/$1.service" <<END
[Unit]
Description=$2
$(shift 3 && printf '%s\n' "$@")

[Service]
$(cat)
Restart=always
RestartSec=$3

[Install]
WantedBy=multi-user.target
END
}
start_service() { # NAME DESCRIPTION COMMAND: from now on, and again whenever it ends
  printf 'ExecStart=%s\nSuccessExitStatus=143\n' "$3" | put_unit "$1" "$2" 1s After=network-online.target
  systemctl daemon-reload
  start_unit "$1.service"
}
stop_unit() { # UNIT...
  for unit; do ! systemctl cat "$unit" >/dev/null 2>&1 || systemctl -q disable --now "$unit"; done
}

kube() { k3s kubectl --request-timeout=20s --namespace "$namespace" "$@"; }
service_units() { echo "${units:-}" | tr , ' '; }

# A backup or a shell on the volume would fail the unmount when the service is already stopped.
can_unmount() {
  for pid in $(find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \( -lname "$1" -o -lname "$1/*" \) 2>/dev/null | cut -d / -f 3 | sort -u); do
    [ "$(readlink "/proc/$pid/ns/mnt")" = "$(readlink /proc/self/ns/mnt)" ] || continue
    for unit in $(service_units); do ! grep -qsF "/$unit" "/proc/$pid/cgroup" || continue 2; done
    die "process $pid ($(cat "/proc/$pid/comm")) uses $1, which this step unmounts"
  done
}

# A member without a disk has the options for disks only in its file.
drbd_option() { # NAME: its value in the running resource
  {
    drbdsetup show --show-defaults "$resource"
    [ "$node" != "${tiebreaker:-}" ] || drbdadm dump "$resource"
  } | awk -v name="$1" '$1 == name && !said++ {sub(/;.*/, "", $2); print $2}'
}
need_drbd_options() { # for still_holds
  drbdsetup status "$resource" >/dev/null
  in_place || die "DRBD no longer runs with this step's options; take the step again"
}
find_drbd_file() { # sets config
  config=$(drbdadm dump "$resource" | sed -n 's/^# defined at \(.*\):[0-9]*$/\1/p' | head -n 1)
  [ "$(grep -c '^[[:space:]]*resource[[:space:]]' "$config")" = 1 ] || die "expected $resource in a file of its own"
}
# DRBD will take over the whole file, also what somebody has edited and not applied yet.
can_adjust() {
  find_drbd_file
  case $action in prepare | can_apply) [ ! -e "$kept/before$config" ] || return 0 ;; *) return 0 ;; esac
  pending=$(drbdadm -d adjust "$resource")
  [ -z "$pending" ] ||
    die "DRBD runs otherwise than $config says; this step would also do: $(printf '%s\n' "$pending" | sed 's/shared-secret.*/shared-secret .../')"
}
set_drbd_option() { # SECTION NAME VALUE: in the file of the resource; `drbdadm adjust` makes it count
  find_drbd_file
  on_revert "within 120 drbdadm adjust $resource"
  if grep -qE "^([^#]*[[:space:]{;])?$2[[:space:]][^;{]*;" "$config"; then
    edit "$config" sed -E "s|^(([^#]*[[:space:]{;])?$2[[:space:]]+)[^;{]*;|\\1$3;|"
  elif grep -qE "^[[:space:]]*$1[[:space:]]*\\{" "$config"; then
    edit "$config" sed -E "s|^[[:space:]]*$1[[:space:]]*\\{|&\\n    $2 $3;|"
  else
    edit "$config" sed -E "s|^[[:space:]]*resource[[:space:]][^{]*\\{|&\\n  $1 { $2 $3; }|"
  fi
  drbdadm dump "$resource" | grep -F -- "$3;" | grep -qw -- "$2" || die "cannot set $2 in $config"
}

# Only what these packages ship is named, so a question that fails cannot disable anything of the owner's.
disable_services_of() { # PACKAGE...
  [ $# -gt 0 ] || return 0
  shipped=$(dpkg-query --listfiles "$@") || die "cannot list the files of $*; disable their services by hand"
  for unit in $(printf '%s\n' "$shipped" | sed -n 's|^.*/systemd/system/\([^/@]*\.service\)$|\1|p'); do
    ! is_enabled "$unit" || systemctl -q disable "$unit"
  done
}
is_installed() { dpkg-query -W -f '${Status}' "$1" 2>/dev/null | grep -q ' installed$'; } # PACKAGE
lacks_packages() { # sets missing
  missing=
  for package in $packages; do is_installed "$package" || missing="$missing $package"; done
  [ -n "$missing" ]
}
apt_install() { # OPTION...: for the missing packages; sets said
  # Debian would start their daemons: SBD with the watchdog, and without this step's settings.
  policy=/usr/sbin/policy-rc.d
  # shellcheck disable=SC2016 # that script's; should it be left behind, it forbids nothing
  [ -e $policy ] || printf '#!/bin/sh\n[ -z "$ERNSTFALL_STEP" ] || exit 101\n' | install /dev/stdin $policy
  # shellcheck disable=SC2086 # a list
  said=$(ERNSTFALL_STEP=$remedy DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" $missing 2>&1) && status=0 || status=$?
  ! grep -q ERNSTFALL_STEP $policy || rm $policy
  [ "$status" = 0 ] || die "cannot install$missing: $said"
}
download_packages() {
  lacks_packages || return 0
  echo "$remedy on $node: downloads$missing"
  apt_install --download-only
}
# The list is a file, so that a second try or the rollback finishes what a failed one has left.
disable_new_services() {
  [ -e "$kept/new-packages" ] || return 0
  added=
  while read -r package; do ! is_installed "$package" || added="$added $package"; done <"$kept/new-packages"
  # shellcheck disable=SC2086 # a list
  disable_services_of $added
  rm "$kept/new-packages"
}
install_packages() {
  if lacks_packages; then
    echo "$remedy on $node: installs$missing"
    apt_install --simulate
    mkdir -p "$kept"
    # A package that is only upgraded has its former version in square brackets.
    printf '%s\n' "$said" | awk '$1 == "Inst" && $3 !~ /^\[/ {print $2}' >>"$kept/new-packages"
    apt_install
  fi
  disable_new_services
}

. ./outlast.sh
. ./record.sh
. ./actions.sh
