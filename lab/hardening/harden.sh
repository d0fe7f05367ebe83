# shellcheck shell=sh disable=SC2154 # hardening.cpp sets the variables
# harden: sets up a node's firewall and needrestart, as the owner of a public server would.

pod_network=10.42.0.0/16
kubernetes_ports=6443,10250
trusted=$nodes
[ "$trusts_pods" = false ] || trusted=$trusted,$pod_network

# The file begins as Debian's does, so a reload deletes the rules of Kubernetes too.
set_up_nftables() {
  cat >/etc/nftables.conf <<END
flush ruleset
table inet filter {
  chain input {
    type filter hook input priority filter; policy drop;
    ct state established,related accept
    iifname "lo" accept
    meta l4proto { icmp, ipv6-icmp } accept
    tcp dport { $public_ports } accept
    ip saddr { $trusted } accept
    ip saddr $pod_network tcp dport { $kubernetes_ports } accept
  }
}
END
  systemctl -q enable --now nftables.service
}

set_up_ufw() {
  ufw allow "$public_ports/tcp"
  for source in $(echo "$trusted" | tr , ' '); do ufw allow from "$source"; done
  ufw allow proto tcp from $pod_network to any port $kubernetes_ports
  ufw route allow from $pod_network
  ufw route allow to $pod_network
  ufw --force enable
}

[ "$firewall" = none ] || "set_up_$firewall"
if [ "$needrestart" = true ]; then
  # The lab's kernel is no package, so needrestart cannot compare it with an installed one.
  cat >/etc/needrestart/conf.d/automatic.conf <<'END'
$nrconf{restart} = 'a';
$nrconf{kernelhints} = 0;
$nrconf{ucodehints} = 0;
END
fi
