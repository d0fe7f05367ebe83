#!/bin/sh
in_place() { systemctl -q is-active promote-alone.service; }
apply() { systemd-run --unit promote-alone sh -c "until drbdadm primary ${resource:?}; do sleep 1; done; sleep infinity"; }
undo() { systemctl stop promote-alone.service; }
