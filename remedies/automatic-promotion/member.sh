#!/bin/sh
# Hands DRBD and the volume over to Pacemaker. SBD feeds the watchdog only while this node has quorum.

in_place() { is_running pacemaker.service && systemctl -q is-active sbd.service; }

# The mount, what promotes for it, and what starts DRBD for that.
starters() { # UNIT
  echo "$1"
  for required in $(systemctl show -p Requires --value "$1"); do
    case $required in systemd-*) ;; *.service) starters "$required" ;; esac
  done
}

hand_over() {
  mkdir -p "$kept"
  at_boot=$(starters "$mount_unit"; echo drbd.service)
  [ -e "$kept/units" ] || for unit in $at_boot; do
    [ "$(systemctl is-enabled "$unit" 2>/dev/null)" != enabled ] || echo "$unit"
  done >"$kept/units"
  # shellcheck disable=SC2016 # awk's
  ! findmnt --fstab "$volume" >/dev/null ||
    edit /etc/fstab awk -v at="$volume" '$2 == at && $4 !~ /noauto/ {$4 = $4 ",noauto"} 1'
  for unit in $at_boot; do systemctl stop "$unit"; done
  xargs -r systemctl -q disable <"$kept/units"
  drbdadm down "$resource"
}

find_watchdog() {
  if [ ! -c /dev/watchdog0 ]; then
    echo softdog | put /etc/modules-load.d/softdog.conf
    modprobe softdog
    echo "$node has no hardware watchdog: softdog cannot reset a kernel that hangs" >&2
  fi
  for device in /dev/watchdog?; do [ ! -c "$device" ] || { echo "$device"; return; }; done
  die "there is no watchdog"
}

can_apply() {
  grep -q '^version: 8' /proc/drbd || die "this step is for DRBD 8.4; with DRBD 9, use its quorum and drbd-reactor"
  [ "$(drbdadm sh-resources | wc -w)" = 1 ] || die "DRBD has further resources here, which this step would stop"
  systemctl -q is-active corosync.service || die "Corosync does not run; the step third-vote comes first"
  [ "$node" != "$primary" ] || [ -e "$kept/units" ] || has_both_copies || die "both copies must be UpToDate"
  [ -c /dev/watchdog0 ] || modprobe --dry-run softdog || die "there is no watchdog"
  find_drbd_file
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
  put /usr/local/sbin/free-volume 755 <free-volume
  put /etc/systemd/system/free-volume.service <<END
[Unit]
Description=When stopped, ends the containers that keep DRBD from being demoted

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/usr/local/sbin/free-volume $(drbdadm sh-dev "$resource")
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
  # Not waited for: DRBD waits for its peer, whose turn may come next.
  xargs -r systemctl -q enable --now --no-block <"$kept/units"
  rm "$kept/units"
}
