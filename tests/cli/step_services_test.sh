#!/usr/bin/env bash
# step_services_test: a step disables exactly the services that it should, or fails, whichever call to systemd times out.
# shellcheck disable=SC2016 # the stand-ins' variables
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
cd "$work"
mkdir bin
PATH=$work/bin:$PATH
sed "s|/usr/sbin/|$work/|; s|/var/lib/|$work/node/|" "$top"/remedies/{common,hand-over,network}.sh >functions
cp "$top"/remedies/{files,outlast,record,actions}.sh .
touch free-volume

stand_in systemctl 'echo "$*" >>node/calls
  [ "$(wc -l <node/calls)" != "$FAILING_CALL" ] || { echo "Connection timed out" >&2; exit 1; }
  case $* in
    *is-active*) exit 3 ;;
    list-unit-files*) ls node/enabled ;;
    "is-enabled drbd.service") exit 1 ;;
    is-enabled*) if [ -e "node/enabled/$2" ]; then echo enabled; else echo static; fi ;;
    *LoadState*drbd.service) echo not-found ;;
    *LoadState*) echo loaded ;;
    *Requires*srv.mount) echo promote.service tunnel.service ;;
    *ExecStart*promote.service) echo ExecStart=drbdadm ;;
    "-q disable"*) shift 2; cd node/enabled && rm "$@" ;;
  esac'
# It brings sbd along, and upgrades ssh.
stand_in apt-get 'case $* in
    *--simulate*) printf "Inst %s\n" "ssh [9.1] (9.2 Debian)" "sbd (1.5 Debian)" "pacemaker (2.1 Debian)" ;;
    *) touch node/installed node/enabled/sbd.service node/enabled/pacemaker.service ;;
  esac'
stand_in dpkg-query 'case $1 in
    --listfiles) shift && printf "/lib/systemd/system/%s.service\n" "$@" ;;
    *) [ -e node/installed ] && echo install ok installed ;;
  esac'
stand_in drbdadm true
stand_in findmnt false

on_fresh_node() { # FUNCTION FAILING-CALL
  rm -rf node
  mkdir -p node/enabled
  touch node/enabled/{ssh.service,tunnel.service,promote.service,srv.mount}
  on_node "$@"
}

on_node() { # COMMAND FAILING-CALL
  FAILING_CALL=$2 remedy=any part=any node=prod packages=pacemaker resource=r0 volume=/srv mount_unit=srv.mount \
    sh -euc '. ./functions; put() { :; }; undo() { :; }; uname() { echo prod; }; unset=; $0' "$1" >said 2>&1
}

leaves_enabled() { # FUNCTION UNIT...
  local call unit
  on_fresh_node "$1" 0 || wrong "$1 fails"
  for call in $(seq 0 "$(wc -l <node/calls)"); do
    if on_fresh_node "$1" "$call"; then
      [ "$(cd node/enabled && echo *)" = "${*:2}" ] || wrong "$1 succeeds without call $call, and leaves: $(ls node/enabled)"
    fi
    for unit in "${@:2}"; do [ -e "node/enabled/$unit" ] || wrong "$1 disables $unit without call $call"; done
  done
}

leaves_enabled install_packages promote.service srv.mount ssh.service tunnel.service
leaves_enabled hand_over ssh.service tunnel.service
for afterwards in install_packages "main undo"; do
  ! on_fresh_node install_packages 2 || wrong "an installation succeeds although it cannot disable a service"
  on_node "$afterwards" 0 && [ ! -e node/enabled/sbd.service ] || wrong "after a failed installation, $afterwards leaves SBD enabled"
done
on_fresh_node "is_stopped any.service" 0 || wrong "an inactive service does not count as stopped"
! on_fresh_node "is_stopped any.service" 1 || wrong "a service counts as stopped although systemd has not answered"
stand_in getent 'echo "$2"'
for device in wg0 tun0; do
  stand_in ip "echo 192.0.2.3 dev $device src 192.0.2.2"
  on_fresh_node "tunnel_units 192.0.2.3" 0 && [ ! -s said ] || wrong "$device is said to need a service that does not run"
  ! on_fresh_node "tunnel_units 192.0.2.3" 1 && grep -q "systemd does not say" said || wrong "the service of $device is guessed"
done
echo "10 passed, 0 failed"
