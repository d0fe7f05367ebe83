#!/bin/sh
# A second way in that needs neither Kubernetes nor the first ingress: it asks both nodes with data who serves.

in_place() { is_running second-ingress.service && ss -Hltn sport = 443 | grep -q .; }

can_apply() {
  [ -s "$certificate" ] || die "$certificate is missing: the service's certificate and its key, in one file"
  systemctl -q is-active second-ingress.service || ! ss -Hltn sport = 443 | grep -q . || die "port 443 is in use"
}

apply() {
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
  bind :443 ssl crt $certificate
  http-request set-header X-Forwarded-Proto https
  option httpchk GET $health
  default-server check inter 1s fall 2 rise 1
  server $primary $primary_address:$service_port
  server $standby $standby_address:$service_port
END
  start_service second-ingress "The second way in" "/usr/sbin/haproxy -W -db -f /etc/haproxy/second-ingress.cfg"
}

undo() {
  stop_unit second-ingress.service
  restore_files
}
