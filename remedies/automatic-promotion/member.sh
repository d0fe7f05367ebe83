#!/bin/sh
# Hands DRBD and the volume over to Pacemaker. SBD feeds the watchdog only while this node has quorum.

. ../hand-over.sh

in_place() { is_running pacemaker.service && systemctl -q is-active sbd.service; }
corosync_has_both_nodes() { corosync-quorumtool -s | grep -qx 'Nodes: *2'; }

can_apply() {
  grep -q '^version: 8' /proc/drbd || die "this step is for DRBD 8.4; with DRBD 9, use its quorum and drbd-reactor"
  systemctl -q is-active corosync.service || die "Corosync does not run; the step third-vote comes first"
  [ "$action" = apply ] || within 30 corosync_has_both_nodes
  can_hand_over
}

apply() {
  watchdog=$(find_watchdog)
  hand_over
  # A Primary that loses its peer acknowledges nothing until the peer is reset, or barred from promotion.
  set_drbd_option disk fencing resource-and-stonith
  set_drbd_option handlers fence-peer /usr/lib/drbd/crm-fence-peer.sh
  set_drbd_option handlers after-resync-target /usr/lib/drbd/crm-unfence-peer.sh
  put /etc/default/sbd <<END
SBD_PACEMAKER=yes
SBD_SYNC_RESOURCE_STARTUP=yes
SBD_WATCHDOG_DEV=$watchdog
SBD_WATCHDOG_TIMEOUT=7
# Flushing first could hang on the frozen volume.
SBD_TIMEOUT_ACTION=noflush,reboot
END
  put /etc/systemd/system/corosync.service.d/after-takeover.conf <<'END'
# A node that boots quickly would join in the middle of the takeover, which then takes twice as long.
[Service]
ExecStartPre=/bin/sh -c 'until [ "$(cut -d . -f 1 /proc/uptime)" -ge 40 ]; do sleep 1; done'
END
  systemctl -q enable sbd.service pacemaker.service
  systemctl stop corosync.service
  systemctl start corosync-qdevice.service pacemaker.service
}

undo() {
  [ -e "$kept/units" ] || return 0
  stop_unit pacemaker.service
  systemctl -q disable sbd.service
  systemctl stop corosync.service
  restore_files
  systemctl start corosync-qdevice.service
  hand_back
}
