# shellcheck shell=bash disable=SC2154,SC2034 # the test sets and uses the variables
# from_init: a running owner-k3s as its owner sees it, with the cluster file that `init` writes.

address=10.78.0.10 entries=(10.77.0.13 10.77.0.14)
plan_options=(--set hoster=netcup --set hoster_url=http://10.77.0.1:8090)
user=einstein
! on_node prod 'test -x /usr/local/bin/opencloud' || user='admin'
at_exit() { rm -f "$work/client-runs"; }

client_at() { # ADDRESS COMMAND...
  in_lab "$top/tests/e2e/owner_k3s/client" "$files" "$user" "$@" 2>>"$work/client.log"
}
is_served_through() { # ADDRESS...
  local entry name=at-$EPOCHSECONDS
  for entry; do
    timeout_s=8 client_at "$entry" write put "$name-$entry" || return
    [ "$(timeout_s=8 client_at "$entry" state_of "$name-$entry")" = readable ] || return
  done
}
is_served_after() { check "users are served" eventually 180 is_served_through "${entries[0]}"; }

init_as_owner() {
  check "init" init root --name "$lab" --url https://cloud.lab.test/ --ca "$files/ca.pem" \
    --user "$user" --password-file "$files/password" || return
  sed -i 's/^drbd: {/&line_rate: 20Mbit, /' "$cluster"
}
