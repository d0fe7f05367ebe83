#!/bin/sh
# corosync-qnetd gives its vote to one side when the two nodes with data lose sight of each other.

in_place() { is_running corosync-qnetd.service && grep -q -- '-s off' /etc/default/corosync-qnetd; }

apply() {
  put /etc/default/corosync-qnetd <<END
COROSYNC_QNETD_OPTIONS="-s off -l $witness_address"
END
  # At boot the address may come later than the daemon.
  put /etc/systemd/system/corosync-qnetd.service.d/again.conf <<END
[Service]
Restart=always
RestartSec=2s
END
  start_unit corosync-qnetd.service
}

undo() {
  stop_unit corosync-qnetd.service
  restore_files
}
