#!/bin/sh
# freeze: every control group stands still but those that the node is reached by.
. ../freezer.sh

# $1: units that go on as well, separated by spaces.
except=$1
user=${SUDO_UID:-$(must_say id -u)}
goes_on() { # CGROUP
  [ "$1" != "$own" ] || return 0
  case ${1##*/} in
    init.scope|ssh.service|sshd.service|ssh@*|sshd@*|dbus*.service|systemd-*|ernstfall-*) return 0 ;;
    "user-$user.slice"|"user@$user.service") return 0 ;;
    NetworkManager.service|wpa_supplicant*.service|dhcpcd*.service|networking.service|ifup@*|tailscaled.service) return 0 ;;
  esac
  for u in $except; do
    [ "${1##*/}" != "$u" ] || return 0
  done
  return 1
}
something_goes_on() { # CGROUP: below it
  # shellcheck disable=SC2044 # systemd writes \x20 for a space
  for g in $(search "$1" -mindepth 1 -type d); do
    ! goes_on "$g" || return 0
  done
  return 1
}
whole() { # CGROUP: the highest groups below it that can be frozen as a whole
  for c in "$1"/*/; do
    c=${c%/}
    [ -e "$c/cgroup.freeze" ] || continue
    if goes_on "$c"; then continue; fi
    if something_goes_on "$c"; then whole "$c"
    elif grep -q '^populated 1' "$c/cgroup.events" && [ "$(cat "$c/cgroup.freeze")" = 0 ]; then
      printf '%s\n' "$c"
    fi
  done
}

ready() {
  can_freeze
  [ -n "$(whole "$root")" ] || no "no service runs here that could be frozen"
}

groups_to_freeze() { whole "$root"; }
