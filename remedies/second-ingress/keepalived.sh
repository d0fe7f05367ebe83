# shellcheck shell=sh
# The configuration of keepalived that address.sh writes, and that route.sh replaces.

config=/etc/keepalived/keepalived.conf
is_ours() { grep -qs address-is-here $config; }

remove_keepalived() (
  kept=${kept%/*}/address.sh
  on_revert 'start_unit keepalived.service'
  keep_for_revert $config
  keep_for_revert /etc/keepalived/address-is-here
  keep_for_revert "$keys/password"
  stop_unit keepalived.service
  restore_files
  remove_record
  # An earlier release kept its copies elsewhere.
  ! is_ours || { mkdir -p "$kept/undone/etc/keepalived" && mv $config /etc/keepalived/address-is-here "$kept/undone/etc/keepalived"; }
  rm -f "$keys/password"
  [ ! -d "$keys" ] || rmdir --ignore-fail-on-non-empty "$keys"
  for copy in "$kept"/*"$config"; do [ ! -e "$copy" ] || sed -i /auth_pass/d "$copy"; done
)
