# shellcheck shell=bash disable=SC2154 # second_month_test.sh sets the variables
# upkeep: what an administrator does in any month, watched with curl through both entries.

start_clients() {
  local entry
  touch "$work/client-runs"
  clients=()
  for entry in "${entries[@]}"; do
    : >"$work/$entry.curl"
    in_lab "$top/tests/e2e/curl_client" "$files" "$entry" "$work/client-runs" >"$work/$entry.curl" &
    clients+=($!)
  done
  check "both entries serve" eventually 120 is_calm_after "$EPOCHSECONDS"
}
stop_clients() {
  rm "$work/client-runs"
  wait "${clients[@]}"
}

# For longer than a request may take, so none that began earlier is still open.
is_calm_after() { # UNIX-TIME
  local log
  for log in "$work"/*.curl; do
    awk -v from="$1" '
      $3 != "ok" {good = 0}
      $3 == "ok" && $1 >= from {good++}
      END {exit good < 12}' "$log" || return
  done
}
outage_s_since() { # UNIX-TIME: from the first request that failed to the last
  sort -n "$work"/*.curl | awk -v from="$1" '
    $1 >= from && $3 != "ok" {last = $1 + 1; if (!first) first = $1}
    END {print last - first}'
}

costs_at_most() { # SECONDS NODE SHELL-TEXT
  local began=$EPOCHSECONDS outage_s
  look_max=300 plant "$2" "$3"
  if ! eventually 180 is_calm_after "$EPOCHSECONDS"; then
    bad "$2: users are not back after: $3"
    return 1
  fi
  outage_s=$(outage_s_since "$began")
  check "$2: requests failed for $outage_s s after: $3" test "$outage_s" -le "$1" || true
}

on_each_node() { # FUNCTION NODE...
  local name
  start_clients || return
  for name in "${@:2}"; do "$1" "$name" || break; done
  stop_clients
}

reload_firewall_of() { # NODE
  if on_node "$1" 'systemctl is-active nftables'; then
    costs_at_most 60 "$1" 'systemctl reload nftables'
  else
    costs_at_most 60 "$1" 'ufw reload'
  fi
}
reload_firewall() { on_each_node reload_firewall_of "$@"; }

reinstall_libc_of() { # NODE
  costs_at_most 0 "$1" 'apt-get install -y --reinstall libc6 >/var/log/libc.log 2>&1' || return
  check "needrestart has restarted services" \
    on_node "$1" 'grep "systemctl restart" /var/log/libc.log'
}
reinstall_libc() { on_each_node reinstall_libc_of "$@"; }

restart_units_of() { # NODE
  local unit
  for unit in $(node "$1" "systemctl list-units --plain --no-legend --state=active --type=service \
    'flush-*' 'route*' 'pod-*' 'k3s*' 'ocf.rs@*' '*-volume.*' 'volume-label.*' 'node-dns.*' \
    'feed-watchdog.*' 'drbd-reactor.*'" | cut -d ' ' -f 1); do
    costs_at_most 60 "$1" "systemctl restart $unit" || return
    on_node prod 'mountpoint /srv/cloud' || costs_at_most 90 mirror fail-back || return
  done
}
restart_units() { on_each_node restart_units_of "$@"; }
