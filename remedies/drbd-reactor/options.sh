# shellcheck shell=sh
# The options of DRBD that a promoter needs.

set_promoter_options() {
  set_drbd_option options auto-promote no
  # Writes that wait for a quorum would keep the volume from being unmounted.
  set_drbd_option options on-no-quorum io-error
  set_drbd_option options on-no-data-accessible io-error
  set_drbd_option options on-suspended-primary-outdated force-secondary
  set_drbd_option net rr-conflict retry-connect
}
