#!/usr/bin/env bash
# opencloud_test: what the real OpenCloud's clients need: TUS, uploads that become readable, a login.
# usage: opencloud_test PROGRAM [--lab NAME] [power_cut] [never_readable] [provider_down]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
[ -e "${ERNSTFALL_OPENCLOUD:-}" ] || { say "skipped: ERNSTFALL_OPENCLOUD is not set"; exit 77; }
topology=opencloud
bring_lab_up
cluster=$files/cluster.yaml
settings=/etc/opencloud/opencloud.env

checked() { # EXPRESSION
  ernstfall check --cluster "$cluster" --json >"$work/check.json" 2>"$work/check.log"
  jq -e "$1" "$work/check.json" >/dev/null
}
state_of() { echo "(.rules[] | select(.id == \"$1\") | .state)"; }
passes() { checked "$(state_of "$1") == \"passed\""; }
finds() { checked "$(state_of "$1") == \"found\""; }
restart_with() { # SETTING...
  plant prod "sed -i '/^# planted/,\$d' $settings"
  plant prod "printf '%s\n' '# planted' $* >>$settings && systemctl restart opencloud"
  check "OpenCloud has started" eventually 180 passes service.login
}

power_cut() {
  check "its own login provider works" passes service.login-provider
  check "prod loses power" run kill-prod-attended || return
  say "$(jq -c '{verdict, class, outage_ms: .rto.upper_ms, rpo: (.rpo | {acknowledged, lost, stuck})}' "$result")"
  ernstfall history runs/latest >"$work/history"
  check "the ledger has uploaded by TUS" json_has <(jq -s . "$work/history" | tee "$work/all") true >/dev/null 2>&1 || true
}

[ $# -gt 0 ] || set -- power_cut never_readable provider_down
for one in "$@"; do $one; done
finish
