#!/bin/sh
# companions: starts the service's database and other helpers on the copy, before the service.
# They are not among $room/units, so they keep running while a trial changes versions.
. ./pod.sh

name_companion() { # MOUNT ADDRESS NAMES PORTS
  make_sandbox "$1"
  for host in $3; do say "$2 $host"; done >>"$room/hosts"
  for pair in $4; do
    [ "${pair%:*}" = "${pair#*:}" ] || translate_port "$2" "${pair%:*}" "${pair#*:}"
  done
}
# A node may have only what kube-proxy uses, and K3s brings its own iptables.
translate_port() { # ADDRESS USUAL OWN
  inside nft "add table ip services
    add chain ip services out { type nat hook output priority -100; }
    add rule ip services out ip daddr $1 tcp dport $2 dnat to $1:$3" 2>/dev/null ||
    inside env "PATH=$PATH:$kubernetes_data/data/current/bin/aux" \
      iptables -w -t nat -A OUTPUT -d "$1" -p tcp --dport "$2" -j DNAT --to-destination "$1:$3" ||
    no "neither nft nor iptables can lead port $2 to port $3 here, as the Service does"
}

add_companion() { # NAME PORTS, then as for prepare_container
  title=$1 ports=$2 log=$room/log-$1
  shift 2
  prepare_container "$@"
  sed -i '$d' "$room/units"
  # One that needs the service or another companion fails at first, as in a real failover.
  printf '%s\n' Restart=always RestartSec=3 >>"/run/systemd/system/$name.service"
  say "$name.service $title $ports" >>"$room/companions"
}

has_come_up() { # UNIT PORTS
  [ -n "$2" ] || return 0
  for pair in $2; do [ -z "$(listeners "${pair#*:}")" ] || return 0; done
  [ "$(systemctl show --value -p NRestarts "$1")" -ge 2 ]
}
time_is_up() {
  read_clock
  [ $((now_ms - began)) -ge $((seconds * 1000)) ]
}

# Prints the milliseconds. Whether they work is left to the start of the service.
start_companions() { # SECONDS
  read_clock
  seconds=$1 began=$now_ms
  # shellcheck disable=SC2033 # the program is meant
  cut -d ' ' -f 1 "$room/companions" | xargs systemctl start || no "systemd does not take the unit"
  while read -r unit _ ports; do
    until has_come_up "$unit" "$ports" || time_is_up; do sleep 0.5; done
  done <"$room/companions"
  # A database listens while it still replays its log.
  until time_is_up; do
    before=$(copy_sectors)
    sleep "$time_scale"
    [ "$(copy_sectors)" != "$before" ] || break
  done
  say $((now_ms - began))
}
