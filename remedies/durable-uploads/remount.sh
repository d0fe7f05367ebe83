# shellcheck shell=sh
# For the scripts that change the volume's mount options. A remount cannot change dirsync, so they unmount it.

drop_in=/etc/systemd/system/$mount_unit.d/durable.conf

unmount() { # sets mounted
  mounted=no
  ! mountpoint -q "$volume" || { systemctl stop "$mount_unit" && mounted=yes; }
}
mount_again() {
  systemctl daemon-reload
  [ "$mounted" = no ] || systemctl start "$mount_unit"
}

# Pacemaker and drbd-reactor have a copy of the options, and would take an unmount for a failure.
can_mount_again() {
  for step in automatic-promotion/member.sh drbd-reactor/promoter.sh; do
    [ ! -e "/var/lib/ernstfall-remedies/$step/units" ] ||
      die "the step ${step%/*} mounts the volume now; roll that one back first, and take it again after this one"
  done
  can_unmount "$volume"
}
