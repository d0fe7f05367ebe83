#!/bin/sh
# Port 443 of this node leads to Traefik. This part changes nothing: it refuses beforehand, and waits afterwards.

has_listener() { ss -Hltn sport = 443 | grep -q .; }
own_address() { if [ "$node" = "$ingress" ]; then echo "$ingress_address"; else echo "$second_ingress_address"; fi; }
# Any answer will do, because the service itself may be stopped.
in_place() { ! has_listener && curl -sk -m 5 -o /dev/null --noproxy '*' --connect-to "::$(own_address | sed 's/.*:.*/[&]/'):443" "https://$service_host/"; }

can_apply() {
  ! has_listener || die "a program listens on port 443, which Traefik would take from it; if it is this step's HAProxy, keep it with: ernstfall plan --set entry=haproxy"
}
apply() { :; }
undo() { :; }
