#!/usr/bin/env bash
# step_services_test: a step disables exactly the services that it should, or fails, whichever call to systemd times out.
# shellcheck disable=SC2016 # the stand-ins' variables
set -euo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
cd "$work"
mkdir bin
PATH=$work/bin:$PATH
sed "s|/usr/sbin/|$work/|; s|/var/lib/|$work/node/|" "$top"/remedies/{common,hand-over}.sh >functions
touch free-volume

stand_in systemctl 'echo "$*" >>node/calls
  [ "$(wc -l <node/calls)" != "$FAILING_CALL" ] || { echo "Connection timed out" >&2; exit 1; }
  case $* in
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
    *) touch node/enabled/sbd.service node/enabled/pacemaker.service ;;
  esac'
stand_in dpkg-query '[ "$1" = --listfiles ] && shift && printf "/lib/systemd/system/%s.service\n" "$@"'
stand_in drbdadm true
stand_in findmnt false

on_fresh_node() { # FUNCTION FAILING-CALL
  rm -rf node
  mkdir -p node/enabled
  touch node/enabled/{ssh.service,tunnel.service,promote.service,srv.mount}
  FAILING_CALL=$2 remedy=any part=any node=prod packages=pacemaker resource=r0 volume=/srv mount_unit=srv.mount \
    sh -euc '. ./functions; put() { :; }; "$0"' "$1" >said 2>&1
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
echo "2 passed, 0 failed"
