#!/bin/sh
# Puts HAProxy in front of the service's port, where it holds back each success until the volume is flushed.
# It runs on both nodes with data and changes nothing in Kubernetes, so neither a failover nor an upgrade of a chart gets past it.

. ./plain-http.sh
. ./scan.sh

folder=/etc/flush-proxy
our_units="flush-rules.service flush-volume.service flush-proxy.service"

# The proxy answers this itself while the service is elsewhere.
is_redirected() {
  setpriv --reuid nobody curl -sI -m 5 --noproxy '*' "http://127.0.0.1:$service_port/" | grep -qi '^X-Flush-Proxy:'
}
in_place() {
  for unit in $our_units; do is_running "$unit" || return; done
  grep -qF "{ $(cat "$keys/cluster-addresses") }" $folder/settings.nft && is_redirected
}
changes_live() { is_renewal; }

# Docker applies these rules to what it forwards, and connections to the proxy are not forwarded.
need_no_docker_rules() {
  [ -z "${pods:-}" ] || return 0
  rules=$(iptables-save 2>/dev/null | grep -e '^-A DOCKER-USER' -e "^-A DOCKER .*--dport $service_port .*DNAT" || true)
  case $rules in *DNAT*) ;; *) return 0 ;; esac
  ! printf '%s\n' "$rules" | grep '^-A DOCKER-USER' | grep -qvx -- '-A DOCKER-USER -j RETURN' ||
    die "the flush proxy would get past the rules in DOCKER-USER; move them to the input chain" \
      "for port $proxy_port, $otherwise"
}
still_holds() {
  need_no_postprocessing
  need_no_docker_rules
}

# The chains of Kubernetes and Docker are no firewall of the owner's.
firewall_names() { # PORT
  { nft list ruleset; iptables-save; } 2>/dev/null | awk '$1 == "chain" || $1 == "-A" {chain = $2} chain !~ /^(KUBE|CNI|DOCKER)/' |
    grep -qE "dports? [^a-z]*\\b$1\\b"
}

can_apply() {
  case $(uname -m) in x86_64 | aarch64) ;; *) die "expected x86_64 or aarch64, found $(uname -m); $otherwise" ;; esac
  dpkg --compare-versions "$(uname -r)" ge 5.15 || die "Linux $(uname -r) hides some errors of a flush; install 5.15 or later, $otherwise"
  ! command -v nft >/dev/null || echo 'table ip flush_proxy { chain try { fib daddr type local socket wildcard 1; }; }' | nft --check --file - 2>/dev/null ||
    die "this kernel's nftables cannot redirect connections; $otherwise"
  still_holds
  is_active flush-proxy.service || ! ss -Hltn sport = $proxy_port | grep -q . || die "port $proxy_port is in use; free it, $otherwise"
  # At `apply` the service is stopped already.
  [ ! -d $folder ] && [ "$action" != apply ] || return 0
  ! firewall_names "$service_port" || firewall_names $proxy_port ||
    die "the firewall has rules for port $service_port, and will see those connections on port $proxy_port; give that the same rules"
  # A pod is asked from the control node, which knows its address.
  [ "$node" = "$primary" ] && [ -z "${pods:-}" ] && mountpoint -q "$volume" && command -v curl >/dev/null || return 0
  need_plain_http "the service" 127.0.0.1 "$primary_address"
}

put_proxy_unit() { # NAME DESCRIPTION; the lines of its section [Service] on standard input
  put_unit "$1" "$2" 200ms After=nftables.service "Before=k3s.service k3s-agent.service $(service_units)" StartLimitIntervalSec=0
}

# A pod's hostPort has no listener, so the rules let the cluster's ingresses through by address.
own_nodes() {
  ingresses=$([ -z "${pods:-}" ] || echo "${ingress_address:-} ${second_ingress_address:-}")
  for address in 127.0.0.1 $ingresses; do
    getent ahostsv4 "$address" || true
  done | cut -d ' ' -f 1 | sort -u | paste -s -d ,
}

put_rules() {
  # The kubelet runs as root, and its probes must reach the pod itself.
  put $folder/settings.nft <<END
define port = $service_port
define proxy_port = $proxy_port
define exempt_users = { $(id -u flush-proxy)$([ -z "${pods:-}" ] || echo ", 0") }
define own_nodes = { $(own_nodes) }
define cluster_addresses = { $(cat "$keys/cluster-addresses") }
END
  put $folder/rules.nft <rules.nft
  put $folder/keep-rules 755 <keep-rules
  put_proxy_unit flush-rules "Leads connections to the service through the flush proxy" <<END
ExecStartPre=/usr/sbin/nft --includepath $folder --file $folder/rules.nft
ExecStart=$folder/keep-rules $folder
END
}

apply() {
  need_key cluster-addresses
  id flush-proxy >/dev/null 2>&1 || useradd --system --user-group --no-create-home --shell /usr/sbin/nologin flush-proxy
  (umask 022 && mkdir -p $folder)
  put $folder/flush-volume 755 <flush-volume
  put $folder/flush.lua <flush.lua
  put $folder/haproxy.cfg <haproxy.cfg
  put_rules
  put_proxy_unit flush-volume "Flushes $volume for the flush proxy" <<END
Group=flush-proxy
RuntimeDirectory=flush-volume
ExecStart=$folder/flush-volume $volume /run/flush-volume/socket
END
  put_proxy_unit flush-proxy "Holds back the service's successes until $volume is flushed" <<END
User=flush-proxy
NoNewPrivileges=yes
LimitNOFILE=16384
Environment=FLUSH_NODE=$node FLUSH_FOLDER=$folder FLUSH_PORT=$proxy_port FLUSH_SOCKET=/run/flush-volume/socket FLUSH_TIMEOUT_S=120
Environment=FLUSH_SILENT_STREAM=15m
ExecStart=/usr/sbin/haproxy -db -f $folder/haproxy.cfg
SuccessExitStatus=143
END
  for unit in $(service_units); do
    printf '[Service]\nEnvironment=OC_ASYNC_UPLOADS=false\n' | put "/etc/systemd/system/$unit.d/flushed.conf"
  done
  systemctl daemon-reload
  # shellcheck disable=SC2086 # a list
  start_unit $our_units
  spare_from_needrestart flush-proxy flush-volume
}

undo() {
  stop_unit flush-rules.service
  for family in inet ip; do ! nft list table $family flush_proxy >/dev/null 2>&1 || nft delete table $family flush_proxy; done
  stop_unit flush-proxy.service flush-volume.service
  restore_files
  rm -rf "$keys"
  [ ! -d $folder ] || rmdir --ignore-fail-on-non-empty $folder
  ! id flush-proxy >/dev/null 2>&1 || userdel flush-proxy
}
