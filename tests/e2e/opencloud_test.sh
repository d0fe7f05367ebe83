#!/usr/bin/env bash
# opencloud_test: what the real OpenCloud's clients need: TUS, uploads that become readable, a login.
# usage: opencloud_test PROGRAM [--lab NAME] [power_cut] [never_readable] [provider_down] [blind_to_its_name]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
[ -e "${ERNSTFALL_OPENCLOUD:-}" ] || { say "skipped: ERNSTFALL_OPENCLOUD is not set"; exit 77; }
topology=opencloud
bring_lab_up
{
  cat "$files/cluster.yaml"
  printf 'notify:\n  - {kind: command, command: [sh, -c, "cat >>%s"]}\n' "$work/phone"
} | sed 's/faults: "nightly"/faults: never/' >"$cluster"

rule_is() { # RULE STATE
  ernstfall check --cluster "$cluster" --json >"$work/check.json" 2>"$work/check.log"
  jq -e ".rules[] | select(.rule == \"$1\") | .state == \"$2\"" "$work/check.json" >/dev/null
}
restart_with() { # SETTING...
  local file=/etc/opencloud/opencloud.env
  plant prod "sed -i '/^#planted/,\$d' $file && printf '%s\n' '#planted' $* >>$file"
  plant prod 'systemctl restart opencloud'
  check "OpenCloud has started" eventually 180 rule_is service.login passed
}
history_has() { # EXPRESSION, of the list of all records
  ernstfall history runs/latest | jq -es "$1" >/dev/null
}

power_cut() {
  check "its own login provider works" rule_is service.login-provider passed
  check "prod loses power" run kill-prod-attended || return
  say "$(jq -c '[.verdict, .rto.upper_ms, (.rpo | {acknowledged, lost, stuck})]' "$result")"
  check "every write of the ledger went by TUS" history_has \
    'map(select(.source == "ledger.webdav" and .step == "acknowledged").detail) | unique == ["TUS"]'
  check "and they were read back" history_has 'any(.source == "ledger.webdav" and .step == "found")'
  check "the login provider was watched" history_has \
    'map(select(.source == "login.provider").outcome) | contains(["ok", "failed"])'
}

never_readable() {
  local began
  restart_with OC_EXCLUDE_RUN_SERVICES=postprocessing || return
  began=$SECONDS
  ernstfall night --cluster "$cluster" >"$work/night.log" 2>&1
  say "the night took $((SECONDS - began)) s: $(head -n 1 "$work/phone")"
  check "a night says that uploads fail" grep -qi 'uploads' <(head -n 1 "$work/phone")
  check "within two minutes" test $((SECONDS - began)) -le 120
  check "check sees the files that stay stuck" rule_is service.stuck-uploads found
  began=$SECONDS
  ernstfall rehearse --cluster "$cluster" >"$work/rehearse.log" 2>&1
  say "the rehearsal took $((SECONDS - began)) s"
  check "a rehearsal ends in its baseline" json_has "$result" \
    '.faults == [] and .outages[0].affected == "uploads"' '[.aborted, .outages]'
  restart_with || return
  check "OpenCloud catches up, and check is content" eventually 90 rule_is service.stuck-uploads passed
}

# A page on dash, which is both the discovery document and the keys, stands in for Keycloak.
provider_down() {
  local issuer=http://10.77.0.14:8099
  "$program" lab ssh dash --lab "$lab" -- 'cat >/run/provider' <<SCRIPT
sed -n '/^.\$/q'
printf 'HTTP/1.0 200 OK\r\n\r\n{"issuer": "$issuer", "jwks_uri": "$issuer/keys", "keys": []}'
SCRIPT
  plant dash 'systemctl stop provider; systemd-run --unit provider --collect \
    systemd-socket-activate --listen 8099 --accept --inetd sh /run/provider'
  restart_with "OC_OIDC_ISSUER=$issuer" OC_EXCLUDE_RUN_SERVICES=idp || return
  check "an external provider is found" rule_is service.login-provider passed
  plant dash 'systemctl stop provider'
  check "without it, check says that nobody can log in" rule_is service.login-provider found
  check "and that users are not served" json_has "$work/check.json" \
    '.situation.users == "logins-fail"' .situation
  restart_with
}

# Only the service loses its own name; its node keeps it.
blind_to_its_name() {
  local drop_in=/etc/systemd/system/opencloud.service.d/blind.conf
  check "OpenCloud reaches its provider" rule_is service.way-to-provider passed
  plant prod "grep -v cloud.lab.test /etc/hosts >/run/hosts && mkdir -p ${drop_in%/*} &&
    printf '%s\n' [Service] BindReadOnlyPaths=/run/hosts:/etc/hosts >$drop_in &&
    systemctl daemon-reload"
  restart_with || return
  check "without its name, check says so" rule_is service.way-to-provider found
  check "and that users are not served" json_has "$work/check.json" \
    '.situation.users == "logins-fail"' .situation
  plant prod "rm $drop_in && systemctl daemon-reload"
  restart_with
}

[ $# -gt 0 ] || set -- power_cut never_readable provider_down blind_to_its_name
for one in "$@"; do $one; done
finish
