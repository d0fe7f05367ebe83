#!/bin/sh
# With these options a file's name is on both disks before the upload is acknowledged, and its blocks before the name.

. ./remount.sh
. ./scan.sh

options() { systemctl show -p Options --value "$mount_unit"; }
in_place() {
  for option in $(echo "$mount_options" | tr , ' '); do options | tr , '\n' | grep -qx "$option" || return 1; done
}

changes_live() { in_place; }
still_holds() { need_no_postprocessing; }

can_apply() {
  need_no_postprocessing
  ! changes_live || return 0
  [ "$(systemctl show -p Type --value "$mount_unit")" = ext4 ] || die "expected ext4 in $mount_unit, or in /etc/fstab"
  can_mount_again
}

add_options() {
  unmount
  on_revert 'unmount; mount_again'
  now=$(options)
  put "$drop_in" <<END
[Mount]
Options=${now:+$now,}$mount_options
END
  mount_again
}

apply() {
  changes_live || add_options
  for unit in $(service_units); do
    put "/etc/systemd/system/$unit.d/durable.conf" <<END
[Service]
Environment=OC_ASYNC_UPLOADS=false
END
  done
  systemctl daemon-reload
}

undo() {
  unmount
  restore_files
  mount_again
}
