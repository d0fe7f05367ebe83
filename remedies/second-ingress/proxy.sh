#!/bin/sh
# A second way in that needs neither Kubernetes nor the first ingress: it asks both nodes with data who serves.

in_place() { is_running second-ingress.service; }

apply() {
  [ -s "$certificate" ] || die "$certificate is missing: the service's certificate and its key, in one file"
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
  put /etc/systemd/system/second-ingress.service <<END
[Unit]
Description=The second way in
After=network-online.target

[Service]
Type=notify
ExecStart=/usr/sbin/haproxy -Ws -f /etc/haproxy/second-ingress.cfg
SuccessExitStatus=143
Restart=always

[Install]
WantedBy=multi-user.target
END
  start_unit second-ingress.service
}

undo() {
  stop_unit second-ingress.service
  restore_files
}
