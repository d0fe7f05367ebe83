#!/bin/sh
# Both ingresses have the address for good. A keeper on each has the hoster route it there when only that one serves.

. ../network.sh
. ../firewall.sh
. keepalived.sh

hook=/usr/local/sbin/hoster-route
settings=/etc/default/route-keeper

if [ "$node" = "$ingress" ]; then
  own=$ingress_address peer=$second_ingress_address peer_name=$second_ingress variable=ingress_address
else
  own=$second_ingress_address peer=$ingress_address peer_name=$ingress variable=second_ingress_address
fi

has_address() { ip -o address show dev lo | grep -qF " $service_address/"; }
is_outdated() { is_ours; }
in_place() {
  is_running route-keeper.service && is_running routed-address.service && has_address && ! is_ours &&
    grep -qxF "ADDRESS=$service_address" $settings
}

hook_text() {
  cat <netcup-route
}
settings_text() {
  printf '%s\n' "ADDRESS=$service_address" "OWN=$(numeric "$own")" "PEER=$(numeric "$peer")" \
    "HEALTH_URL=https://$service_host$health" "API_URL=$hoster_url" "TOKEN_FILE=$hoster_token"
}
# The hook is not installed yet, and nothing may be written.
check_account() { said=$(ROUTE_SETTINGS=/dev/null sh -c "$(settings_text && hook_text)" hoster-route check 2>&1) || die "$said"; }
serves() { curl -fsk -m 5 -o /dev/null --noproxy '*' --connect-to "::$(numeric "$1"):443" "https://$service_host$health"; } # ADDRESS

can_apply() {
  need_own_address "$own" $variable
  case $service_address$(numeric "$own")$(numeric "$peer") in *:*) die "this step moves only IPv4 addresses, between nodes that are named by theirs" ;; esac
  case $service_address in "$(numeric "$own")" | "$(numeric "$peer")") die "$service_address is a node's own address; name the failover address with: ernstfall plan --set service_address=ADDRESS" ;; esac
  is_ours || ! grep -qswF "$service_address" $config || die "a configuration of keepalived that is not this step's moves $service_address; take the address out of it"
  command -v curl >/dev/null || die "install curl first"
  [ ! -e "$hoster_token" ] || [ -z "$(find -L "$hoster_token" -perm /077)" ] || die "others can read $hoster_token; run: chmod 600 $hoster_token"
  check_account
  [ "$action" = apply ] || need_way_in "$peer_name" "$peer" tcp 443 "$(numeric "$own")"
  # Later the earlier parts of this step may be restarting the ingress.
  [ "$action" = apply ] || serves "$ingress_address" ||
    die "$ingress does not answer $health on port 443 of $ingress_address; each ingress must reach the other there"
}

# If the hook cannot tell the other ingress from a third server, the first ingress starts with the route.
is_routed() {
  case $($hook who) in
    here | peer) ;;
    elsewhere) [ "$node" != "$ingress" ] || [ -n "$was_in_use" ] || $hook take ;;
    *) false ;;
  esac || { sleep 5 && return 1; }
}

apply() {
  check_account # jq is there now
  # A keeper that cannot see the other ingress would take the route from it.
  within 120 serves "$own"
  within 120 serves "$peer"
  was_in_use=$(! has_address || echo yes)
  [ -n "$was_in_use" ] || on_revert "! has_address || ip address delete $service_address/32 dev lo"
  settings_text | put $settings 644
  hook_text | put $hook 755
  put /usr/local/sbin/route-keeper 755 <route-keeper
  # On lo, no DHCP client removes the address, and K3s does not take it for the node's own.
  put /etc/systemd/system/routed-address.service <<END
[Unit]
Description=The address that the hoster routes

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=ip address replace $service_address/32 dev lo

[Install]
WantedBy=multi-user.target
END
  put /etc/systemd/system/route-keeper.service.d/folder.conf <<END
[Service]
RuntimeDirectory=route-keeper
END
  systemctl daemon-reload
  start_unit routed-address.service
  ! is_ours || remove_keepalived
  start_service route-keeper "Keeps the hoster's route at an ingress that serves" /usr/local/sbin/route-keeper
  # The hoster may refuse a move for five minutes.
  within 330 is_routed
}

name_leads_to_address() {
  for source in files dns; do timeout 10 getent -s $source ahostsv4 "$service_host" || :; done | grep -qwF "$service_address"
}

undo() {
  [ -e $settings ] || return 0
  ! name_leads_to_address ||
    die "$service_host still leads to $service_address, so users would be cut off; point it at $ingress's own address, and wait until the old record has expired"
  stop_unit route-keeper.service routed-address.service
  ! has_address || ip address delete "$service_address/32" dev lo
  rm -rf /var/lib/route-keeper /run/ernstfall-remedies/route-keeper.status
  restore_files
  echo "$node no longer answers at $service_address"
}
