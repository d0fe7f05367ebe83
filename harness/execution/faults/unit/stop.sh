#!/bin/sh
# stop: a service is stopped in good order.
# shellcheck disable=SC2046 # lists are split into words
. ./service.sh

ready() {
  unit_ready
  [ "$(prop CanStop)" = yes ] || no "systemd does not let anybody stop $unit"
}

# What would start it at once again when someone calls stops as well.
apply() {
  remember
  begin
  systemctl stop -- $(triggers) "$unit" || no "$unit does not stop"
}

confirm() {
  state=$(prop ActiveState)
  case $state in inactive|failed) ;; *) no "$unit is $state" ;; esac
  left=$(survivors)
  [ -z "$left" ] || no "its processes live on: $left"
  left=$(still_listening)
  [ -z "$left" ] || no "someone still listens on its port $left"
  say "$unit is $state; its $(wc -l <"$keep/processes") processes are gone, nobody listens on its $(wc -l <"$keep/ports") TCP ports"
}
