#!/bin/sh
# With these options a file's name is on both disks before the upload is acknowledged, and its blocks before the name.

. ./remount.sh

options() { systemctl show -p Options --value "$mount_unit"; }
in_place() {
  for option in $(echo "$mount_options" | tr , ' '); do options | tr , '\n' | grep -qx "$option" || return 1; done
}

can_apply() {
  [ "$(systemctl show -p Type --value "$mount_unit")" = ext4 ] || die "expected ext4 in $mount_unit, or in /etc/fstab"
  can_mount_again
}

apply() {
  unmount
  now=$(options)
  put "$drop_in" <<END
[Mount]
Options=${now:+$now,}$mount_options
END
  for unit in $(service_units); do
    put "/etc/systemd/system/$unit.d/durable.conf" <<END
[Service]
Environment=OC_ASYNC_UPLOADS=false
END
  done
  mount_again
}

undo() {
  unmount
  restore_files
  mount_again
}
