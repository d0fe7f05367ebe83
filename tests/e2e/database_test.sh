#!/usr/bin/env bash
# database_test: Debian's PostgreSQL on DRBD, asked through the shipped client, with the runbook that `init` writes.
# usage: database_test PROGRAM [--lab NAME] [durable] [hasty] [broken_clients] [no_service]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
topology=$top/tests/e2e/topologies/database.yaml
bring_lab_up
# The standby comes first: it refuses at once, while a node without power would use up the timeout.
connection='host=10.77.0.12,10.77.0.11 dbname=probe sslmode=disable'
(umask 077 && echo only-for-this-lab >"$work/secret")

sql() { "$program" lab ssh prod --lab "$lab" -- runuser -u postgres -- env -C / psql -XqAt "${2:-probe}" <<<"$1"; }
set_up_database() {
  for node in prod mirror; do
    plant $node 'systemctl disable --now apache2 haproxy postgresql; systemctl stop "postgresql@*"; cd /etc/postgresql/*/main && echo manual >start.conf &&
      sed -i "s|^data_directory.*|data_directory = '"'/srv/cloud/db'"'|; s/^ssl =.*//; s/^shared_buffers.*/shared_buffers = 16MB/" postgresql.conf &&
      echo "listen_addresses = '"'*'"'" >>postgresql.conf && echo "host probe probe samenet scram-sha-256" >>pg_hba.conf && sync'
  done
  plant prod 'cp -a /var/lib/postgresql/*/main /srv/cloud/db && systemctl start "postgresql@$(ls /etc/postgresql)-main" && sync'
  sql "CREATE USER probe PASSWORD '$(cat "$work/secret")'; CREATE DATABASE probe OWNER probe" postgres
}
init_with() { check "init" init root --client "$1" --user probe --password-file "$work/secret"; }
own_client() { # SHELL-TEXT: runs before the shipped client
  printf '#!/bin/sh\n%s\nexec "%s" "%s" "$@"\n' "$1" "$top/probes/clients/postgresql" "$connection" >"$work/client"
  chmod +x "$work/client"
}
commit_mode() { sql "ALTER SYSTEM SET synchronous_commit = $1; ALTER SYSTEM SET wal_writer_delay = '10s'; SELECT pg_reload_conf()" >/dev/null; }
figures() { say "$(jq -c '{verdict, class, outage_ms: .rto.upper_ms, acknowledged: .rpo.acknowledged, lost: .rpo.lost}' "$result")"; }
ledger() { ernstfall history runs/latest --kind ledger --source ledger.webdav | jq -r "select(.step == \"$1\") | .seq" | sort; }

durable() {
  commit_mode on
  init_with "postgresql $connection" || return
  check "finds the database's unit" grep -q 'units: .*postgresql@' "$cluster"
  check "prod loses power, with synchronous_commit=on" run kill-prod-attended || return
  figures
  check "nothing is lost" json_has "$result" '.class == "data-ha" and .rpo.lost == 0 and .rpo.acknowledged > 20' '[.class, .why]'
  check "the run's rows are removed" test "$(sql 'SELECT count(*) FROM ernstfall')" = 0
  check "and the password is in no file of the run" test -z "$(grep -rlF -f "$work/secret" "$work/home")"
}

hasty() {
  commit_mode off
  own_client '[ "$1" != clear ] || exec echo done'
  init_with "$work/client" || return
  check "prod loses power, with synchronous_commit=off" run kill-prod-attended || return
  figures
  sql "SELECT substring(key FROM '/ledger.webdav-([0-9]+)$') FROM ernstfall; TRUNCATE ernstfall" | sort >"$work/rows"
  comm -23 <(ledger acknowledged) "$work/rows" >"$work/missing"
  check "as many writes are reported lost as rows are missing" json_has "$result" ".rpo.lost > 0 and .rpo.lost == $(wc -l <"$work/missing")" .rpo
  check "and they are the same ones" cmp "$work/missing" <(comm -12 <(ledger acknowledged) <(ledger lost))
}

broken_clients() {
  own_client :
  init_with "$work/client" || return
  sed -E 's/(hold|baseline): [0-9]+s/\1: 6s/' "$top/scenarios/disconnect-drbd.yaml" >"$work/brief.yaml"
  while IFS=: read -r cause defect; do
    own_client "if tail -n 1 '$work/run.log' | grep -q ' s  hold '; then $defect; exit; fi"
    ernstfall run "$work/brief.yaml" --cluster "$cluster" --yes >"$work/run.log" 2>&1 </dev/null
    check "a client that $cause makes the result unknown" json_has "$result" \
      ".verdict == \"inconclusive\" and .class == \"unknown\" and .faults[0].outcome == \"held\" and .rpo.lost == 0 and (.why | test(\"the client $cause\"))" '[.verdict, .class, .why]'
    check "and leaves no process" test -z "$(pgrep -f "$work/client")"
  done <<'END'
hung:tail -f "$0"
crashed:tail -f "$0" >/dev/null & kill -KILL $$
printed nonsense:echo hello
END
}

no_service() {
  check "init without a client" init root || return
  check "says that it has found no service" grep -q 'service: none found' "$work/init.log"
  for scenario in disconnect-drbd kill-prod-attended; do
    check "$scenario" run $scenario
    check "judges the blocks, and says what it could not measure" json_has "$result" \
      '.verdict == "pass" and .class == "unknown" and .blocks.acknowledged > 50 and .blocks.lost == 0 and (.why | test("names no service"))' '[.verdict, .blocks, .why]'
  done
  check "the standby is rehearsed" run rehearsal
}

on_node prod 'test -d /srv/cloud/db' || set_up_database
[ $# -gt 0 ] || set -- durable hasty broken_clients no_service
for case in "$@"; do $case; done
finish
