#!/bin/sh
# The address belongs to the first ingress, unless that is lost, or only the second one reaches the service.

. ../network.sh
. ../firewall.sh
. keepalived.sh

is_outdated() { is_ours && ! grep -q auth_type $config; }
in_place() { is_running keepalived.service && grep -qF "$service_address" $config && ! is_outdated; }

if [ "$node" = "$ingress" ]; then
  own=$ingress_address peer=$second_ingress_address priority=120 variable=ingress_address
else
  own=$second_ingress_address peer=$ingress_address priority=100 variable=second_ingress_address
fi

can_apply() {
  [ ! -s $config ] || is_ours || die "keepalived has a configuration of its own here"
  [ ! -e /etc/default/route-keeper ] || die "a hoster routes the address here; roll that back first, or keep it with: ernstfall plan --set hoster=netcup"
  need_own_address "$own" $variable
  case $service_address$(numeric "$own")$(numeric "$peer") in *:*) die "keepalived can only authenticate over IPv4" ;; esac
  case $(device_to "$peer") in tailscale*) die "Tailscale does not carry VRRP, so both would hold the address; name other addresses with: ernstfall plan --set $variable=ADDRESS" ;; esac
}

# An ingress that cannot hear the other would hold the address too. Nothing answers this protocol,
# so it can be tried only once the first ingress sends.
need_to_hear_peer() {
  timeout 60 perl -MSocket -e '
    socket(my $ah, AF_INET, SOCK_RAW, 51) or die "$!\n";
    connect($ah, sockaddr_in(0, inet_aton(shift))) && sysread($ah, $_, 1) or die "$!\n"' "$peer" ||
    refuse_for_firewall "$node does not hear the VRRP of $ingress, which must pass both ways" \
      "proto ah from $(numeric "$peer")" "ip saddr $(numeric "$peer") ip protocol ah"
}

# keepalived uses eight characters at most.
random_password() { head -c 6 /dev/urandom | base64; }

apply() {
  [ "$node" != "$ingress" ] || make_key password random_password
  need_key password
  [ "$node" = "$ingress" ] || is_renewal || need_to_hear_peer
  # A control node that has just booted is too busy to serve users well.
  is_up=/bin/true
  [ "$node" != "${control:-}" ] || ! is_enabled k3s.service || is_up='/bin/systemctl -q is-active k3s.service'
  restore_ports=/usr/local/sbin/restore-host-ports
  [ -x $restore_ports ] || restore_ports=/bin/true
  # The owner writes into this one.
  [ -e /etc/keepalived/address-is-here ] || put_editable /etc/keepalived/address-is-here 755 <<END
#!/bin/sh
# Runs when $service_address has come to this node. One call from here cannot keep a hoster's route right.
END
  put $config 600 <<END
global_defs {
  enable_script_security
  script_user root
}
vrrp_script serves {
  script "/usr/bin/curl -fsk -m 2 -o /dev/null --resolve $service_host:443:$own https://$service_host$health"
  interval 2
  timeout 4
  fall 2
  rise 1
  init_fail
  weight -60
}
vrrp_script is_up {
  script "$is_up"
  interval 5
  fall 3
  rise 3
  init_fail
  weight -40
}
# A node that is cut off would take the address, and draw users away for seconds when it is back.
vrrp_script is_connected {
  script "/bin/sh -c 'ping -qc 1 -W 1 $primary_address || ping -qc 1 -W 1 $standby_address || ping -qc 1 -W 1 $peer'"
  interval 4
  fall 2
  rise 1
}
# This one only repairs, and its weight decides nothing.
vrrp_script has_ports {
  script "$restore_ports"
  interval 10
  weight -1
}
vrrp_instance service {
  interface $(device_to "$peer")
  virtual_router_id 77
  priority $priority
  advert_int 1
  # After both have held the address, neighbours would believe the wrong one for a minute.
  garp_master_refresh 2
  authentication {
    auth_type AH
    auth_pass $(cat "$keys/password")
  }
  unicast_src_ip $(numeric "$own")
  check_unicast_src
  unicast_peer {
    $(numeric "$peer")
  }
  virtual_ipaddress {
    $service_address/32
  }
  track_script {
    serves
    is_up
    is_connected
    has_ports
  }
  notify_master /etc/keepalived/address-is-here
}
END
  start_unit keepalived.service
  spare_from_needrestart keepalived
}

undo() {
  [ ! -s $config ] || is_ours || return 0
  remove_keepalived
}
