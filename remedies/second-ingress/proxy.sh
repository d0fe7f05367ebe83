#!/bin/sh
# A second way in that needs neither Kubernetes nor the first ingress: it asks both nodes with data who serves.

. ../network.sh

is_outdated() { grep -qs 'bind :443 ssl' /etc/haproxy/second-ingress.cfg; }
in_place() { is_running second-ingress.service && ! is_outdated && ss -Hltn sport = 443 | grep -q .; }

# K3s' ServiceLB takes a port by DNAT, without a listener; so this connects.
is_free() { # PORT
  ss -Hltnp sport = "$1" | grep -q haproxy && is_active second-ingress.service && return
  ! ss -Hltn sport = "$1" | grep -q . && ! timeout 3 bash -c ': <>"/dev/tcp/$0/$1"' "$second_ingress_address" "$1" 2>/dev/null
}

backend_scheme() {
  for address in "$primary_address" "$standby_address"; do
    case $address in *:*) address="[$address]" ;; esac
    for scheme in http https; do
      ! curl -fsk -m 5 -o /dev/null --noproxy '*' -H "Host: $service_host" "$scheme://$address:$service_port$health" || { echo $scheme; return; }
    done
  done
  die "neither $primary nor $standby answers $health on port $service_port; give the pod a hostPort, or name it with: ernstfall plan --set service_port=PORT"
}

can_apply() {
  [ -s "$certificate" ] || die "$certificate is missing: the service's certificate and its key, in one file"
  ! command -v openssl >/dev/null || openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null || die "$certificate has expired"
  is_free 443 || die "port 443 is in use; if K3s' ServiceLB has it, keep that to other nodes with the label svccontroller.k3s.cattle.io/enablelb"
  for address in "$primary_address" "$standby_address"; do
    is_private "$address" ||
      die "passwords and files would cross a public network to $address; name addresses in a VPN with: ernstfall plan --set primary_address=ADDRESS --set standby_address=ADDRESS"
  done
  command -v curl >/dev/null || die "install curl first"
  (backend_scheme) >/dev/null
}

listen_on() { if [ -e /proc/net/if_inet6 ]; then echo ":::$1 v4v6"; else echo "0.0.0.0:$1"; fi; } # PORT

apply() {
  scheme=$(backend_scheme)
  # The pod's certificate is one that it made itself; the private network vouches for it.
  tls=$([ "$scheme" = http ] || echo ' ssl verify none')
  redirect=$(! is_free 80 || printf '  bind %s\n  http-request redirect scheme https unless { ssl_fc }' "$(listen_on 80)")
  put /etc/haproxy/second-ingress.cfg <<END
global
  user haproxy
  group haproxy
  ssl-default-bind-curves X25519:P-256

defaults
  mode http
  option forwardfor
  timeout connect 2s
  timeout check 5s
  timeout http-request 10s
  timeout client 5m
  timeout server 5m

listen service
  bind $(listen_on 443) ssl crt $certificate
$redirect
  http-request set-header X-Forwarded-Proto https
  option httpchk GET $health
  default-server check inter 1s fall 2 rise 1$tls
  server $primary $primary_address:$service_port
  server $standby $standby_address:$service_port
END
  start_service second-ingress "The second way in" "/usr/sbin/haproxy -W -db -f /etc/haproxy/second-ingress.cfg"
  spare_from_needrestart second-ingress
}

undo() {
  stop_unit second-ingress.service
  restore_files
}
