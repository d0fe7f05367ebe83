#!/bin/sh
# backends: the addresses in the configuration of the usual reverse proxies.

# Prints lines such as "/etc/haproxy/haproxy.cfg 192.0.2.11".
backends() {
  grep -rHoE '([0-9]{1,3}[.]){3}[0-9]{1,3}' /etc/haproxy /etc/nginx /etc/caddy /etc/apache2 \
    /etc/traefik | sort -u | head -n 200 | sed 's/:/ /'
}
