#!/bin/sh
# restart: a service is restarted in good order, as its package does in an upgrade.
. ./service.sh

ready() {
  unit_ready
  [ "$(prop CanStop)" = yes ] || no "systemd does not let anybody restart $unit"
}

apply() {
  remember
  never_silent prop InvocationID >"$keep/invocation"
  begin
  systemctl restart --no-block -- "$unit" || no "$unit cannot be restarted"
}

confirm() {
  state=$(prop ActiveState)
  [ "$state" != active ] || [ "$(never_silent prop InvocationID)" != "$(cat "$keep/invocation")" ] ||
    no "$unit still runs as before"
  say "$unit has left its old run, and is $state"
}

undone() {
  [ -z "$(prop Job)" ] || no "systemd is still restarting $unit"
  is_back
}
