#!/bin/sh
# hardening: whether a node has needrestart, and a firewall that denies by default.
. ../../foundation/node_scripts/sections.sh

# An input chain denies by its policy, or by a rule without any condition.
denies_by_default() {
  awk '
    $1 == "chain" {is_input = 0}
    /hook input/ {is_input = 1}
    is_input && /policy drop|^[ \t]*(counter [a-z0-9 ]*)?(drop|reject)/ {denies = 1}
    /^:INPUT DROP|^-A INPUT -j (DROP|REJECT)/ {denies = 1}
    END {exit !denies}'
}

firewall_rules() {
  ! command -v nft >/dev/null || $sudo nft list ruleset || return
  ! command -v iptables-save >/dev/null || $sudo iptables-save
}

firewall_kind() {
  if grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf; then
    echo ufw
    return
  fi
  rules=$(firewall_rules) || return
  if printf '%s\n' "$rules" | denies_by_default; then echo nftables; else echo none; fi
}

tell firewall firewall_kind
! command -v needrestart >/dev/null || echo '== needrestart'
whole
