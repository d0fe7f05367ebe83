#!/bin/sh
# Hands DRBD and the volume over to Pacemaker. SBD feeds the watchdog only while this node has quorum.

. ../network.sh
. ../vote-settings.sh
. ../hand-over.sh

in_place() { is_running pacemaker.service && systemctl -q is-active sbd.service && ! is_outdated; }
is_outdated() { [ -e "$kept/units" ] && ! { [ -e /usr/local/sbin/fail-back ] && has_current_third_vote; }; }
# Corosync has to restart for its new settings, which it cannot do below Pacemaker.
needs_rollback() { is_outdated; }
corosync_has_both_nodes() { corosync-quorumtool -s | grep -qx 'Nodes: *2'; }

can_apply() {
  grep -q '^version: 8' /proc/drbd || does_not_fit "this step is for DRBD 8.4; with DRBD 9, use its quorum and drbd-reactor"
  has_current_third_vote && corosync-qdevice-tool -s >/dev/null || die "the step third-vote comes first"
  [ "$action" != prepare ] || within 60 corosync_has_both_nodes
  can_hand_over
}

apply() {
  watchdog=$(find_watchdog sbd.service)
  needed=$(needed_units)
  printf %s "$needed" | start_after pacemaker.service
  hand_over
  # A Primary that loses its peer acknowledges nothing until the peer is reset, or barred from promotion.
  set_drbd_option disk fencing resource-and-stonith
  put /usr/local/sbin/fence-peer 755 <fence-peer
  set_drbd_option handlers fence-peer /usr/local/sbin/fence-peer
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
# A node that boots quickly would ask the witness for its vote before the other node has it, and get that one reset.
[Service]
ExecStartPre=/bin/sh -c 'until [ "$(cut -d . -f 1 /proc/uptime)" -ge 20 ]; do sleep 1; done'
END
  put /usr/local/sbin/wait-for-quorum 755 <wait-for-quorum
  put /etc/systemd/system/pacemaker.service.d/with-quorum.conf <<END
[Service]
ExecStartPre=/usr/local/sbin/wait-for-quorum $resource
TimeoutStartSec=infinity
END
  put /usr/local/sbin/move-primary 755 <move-primary
  put_failback "/usr/local/sbin/move-primary $resource $(host_name_of "$(other_copy)")"
  put /etc/systemd/system/pod-volumes.service <<END
[Unit]
Description=When stopped, keeps pods from starting without $volume

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=-/usr/local/sbin/pod-volumes starting $volume
ExecStop=-/usr/local/sbin/pod-volumes stopping $volume
END
  on_revert "/usr/local/sbin/pod-volumes starting $volume"
  spare_from_needrestart pacemaker corosync sbd
  systemctl daemon-reload
  systemctl -q enable sbd.service pacemaker.service
  changes_live || systemctl stop corosync.service
  systemctl start corosync-qdevice.service
  systemctl start --no-block pacemaker.service
}

undo() {
  [ -e "$kept/units" ] || { restore_files; return; }
  stop_unit pacemaker.service
  systemctl -q disable sbd.service
  systemctl stop corosync.service
  restore_files
  systemctl start corosync-qdevice.service
  hand_back
}
