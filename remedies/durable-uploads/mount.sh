#!/bin/sh
# With these options a file's name is on both disks before the upload is acknowledged, and its blocks before the name.

options() { systemctl show -p Options --value "$mount_unit"; }
in_place() {
  for option in $(echo "$mount_options" | tr , ' '); do options | tr , '\n' | grep -qx "$option" || return 1; done
}

# A remount cannot change dirsync.
mount_again() { # WAS-MOUNTED
  systemctl daemon-reload
  [ "$1" = no ] || systemctl start "$mount_unit"
}
unmount() {
  mounted=no
  ! mountpoint -q "$volume" || { systemctl stop "$mount_unit" && mounted=yes; }
}

can_apply() {
  [ "$(systemctl show -p Type --value "$mount_unit")" = ext4 ] || die "expected ext4 in $mount_unit, or in /etc/fstab"
  can_unmount "$volume"
}

apply() {
  unmount
  now=$(options)
  put "/etc/systemd/system/$mount_unit.d/durable.conf" <<END
[Mount]
Options=${now:+$now,}$mount_options
END
  for unit in $(service_units); do
    put "/etc/systemd/system/$unit.d/durable.conf" <<END
[Service]
Environment=OC_ASYNC_UPLOADS=false
END
  done
  mount_again $mounted
}

undo() {
  unmount
  restore_files
  mount_again $mounted
}
