#!/bin/sh
# Port 443 of this node leads to Traefik. Whatever keeps the address also calls restore-host-ports.

has_listener() { ss -Hltn sport = 443 | grep -q .; }
own_address() { if [ "$node" = "$ingress" ]; then echo "$ingress_address"; else echo "$second_ingress_address"; fi; }
# Any answer will do, because the service itself may be stopped.
answers() { curl -sk -m 5 -o /dev/null --noproxy '*' --connect-to "::$(own_address | sed 's/.*:.*/[&]/'):443" "https://$service_host/"; }
in_place() { [ -x /usr/local/sbin/restore-host-ports ] && ! has_listener && answers; }

can_apply() {
  ! has_listener || die "a program listens on port 443, which Traefik would take from it; if it is this step's HAProxy, keep it with: ernstfall plan --set entry=haproxy"
}

apply() {
  put /usr/local/sbin/restore-host-ports 755 <restore-host-ports
  /usr/local/sbin/restore-host-ports
}
undo() { restore_files; }
