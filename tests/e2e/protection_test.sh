#!/usr/bin/env bash
# protection_test: three users outside Ernstfall upload without a pause, on a cluster that `init` has
# described. No fault may cost them a file, and a copy has to show what a real cut would lose.
# usage: protection_test PROGRAM [--lab NAME] [--topology FILE] [--output FOLDER] CASE...
#   short_cut  skipped_flush  answers_pass  disk_on_network  without_protection  attended  nightly
#   "harmless SCENARIO"  "copy_agrees COUNT"  "copy_loses some|nothing"  copy_is_busy  take_durable_uploads
#   stop_after_order  "late_order SECONDS"  standby_away  failure_in_rehearsal  slow_link_and_cut
#   failure_between_cuts  beside_database  beside_backup  beside_endless_import
# With the topology owner-k3s it runs the programs that ERNSTFALL_K3S, ERNSTFALL_OPENCLOUD and
# ERNSTFALL_DRBD9 name.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=${topology:-$top/tests/e2e/topologies/busy.yaml}
bring_lab_up
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/protection/users.sh"
. "$top/tests/e2e/protection/copies.sh"
. "$top/tests/e2e/protection/mishaps.sh"

lab_says() { grep -oPm 1 "\b$1: \"?\K[^\", }]+" <<<"$(sed -n '/^service:/,$p' "$files/cluster.yaml")"; }
node_with() { # ROLE
  grep -B 2 "roles: .*\"$1\"" "$files/cluster.yaml" | sed -n '1s/[ ":]//gp'
}
url=$(lab_says url) user=$(lab_says user) entry=$(lab_says resolve)
url=${url%/}/
primary=$(node_with drbd-primary) standby=$(node_with drbd-secondary)
way=put large_bytes=300000
if on_node "$primary" 'test -x /usr/local/bin/opencloud'; then way=tus large_bytes=10000000; fi
# While users write, DRBD's default leaves a resync 250 KiB/s: half an hour after each cut.
hasten_resyncs() {
  local name
  for name in $(cut -d ' ' -f 1 "$work/addresses"); do
    plant "$name" 'file=/etc/drbd.d/r0.res
      [ -e $file ] && ! grep -q c-min-rate $file || exit 0
      sed -i "s/^resource r0 {/&\n  disk { c-min-rate 4M; c-fill-target 1M; }/" $file &&
        sync && drbdadm adjust r0'
  done
}
[ $way = put ] || hasten_resyncs
at_exit() {
  stop_users
  [ -z "$output" ] || cp -r "$work"/home/runs "$work"/*.log "$output"
}

check "init" init root --name "$lab" --url "$url" --ca "$files/ca.pem" --user "$user" \
  --password-file "$files/password" || exit 1
# init has timed an idle service. With three users on one processor, OpenCloud takes seconds.
[ $way = put ] || sed -i '/^  timeout: /d; s/^service:.*/&\n  timeout: 20s/' "$cluster"
cp "$cluster" "$work/from-init.yaml"
with_guard() { cp "$work/from-init.yaml" "$cluster" && set_guard "$1" true; }

cat >"$work/home/short-cut.yaml" <<'END'
title: a short power cut
baseline: 8s
stable: 2s
faults:
  - {fault: node.power-off, on: "{primary}", hold: 2s}
probes:
  - {probe: webdav.write}
  - {probe: drbd.state, on: "*"}
load:
  - {load: ledger.webdav, size: 4KiB}
END

is_protected() {
  check "the report says that users were protected" \
    json_has "$result" '.protection.took_ms > 0 and .rpo.seen_on == "copy"' '[.protection, .rpo, .why]'
  say "$(jq -c '{protection, rpo, outage_ms: .rto.upper_ms}' "$result")"
}

short_cut() {
  while_users_upload run short-cut.yaml
  check "every acknowledged file reads back" nothing_is_lost
  is_protected
  check "the verdict is that of the copy" \
    json_has "$result" '.rpo.lost > 0 and .verdict == "violated" and .class == "backup-like"' .why
}

skipped_flush() {
  plant "$primary" 'ln -s /bin/true /usr/local/sbin/sync && /bin/sync'
  while_users_upload run short-cut.yaml
  plant "$primary" 'rm /usr/local/sbin/sync'
  check "without the flush, users lose files" test -s "$work/lost"
  check "and the report takes its loss from the cluster" \
    json_has "$result" '.rpo.lost > 0 and .rpo.seen_on == null' .rpo
}

answers_pass() {
  local boot
  boot=$(node "$primary" 'cat /proc/sys/kernel/random/boot_id')
  # This nft takes no rules, and says that it has.
  plant "$primary" 'fake=/usr/local/sbin/nft
    echo "case \$1 in -[cf]) ;; *) exec /usr/sbin/nft \"\$@\" ;; esac" >$fake && chmod +x $fake'
  ernstfall inject node.power-off --on "$primary" --cluster "$cluster" --yes >"$work/inject.log" 2>&1
  plant "$primary" 'rm /usr/local/sbin/nft'
  check "a hold without effect is noticed" grep -q 'still answers' "$work/inject.log"
  check "and the fault does not begin" on_node "$primary" "grep -x $boot /proc/sys/kernel/random/boot_id"
}

disk_on_network() {
  plant "$primary" 'mount -t tmpfs none /sys/block && mkdir /sys/block/rbd0 &&
    echo 8 >/sys/block/rbd0/size'
  ernstfall inject node.power-off --on "$primary" --cluster "$cluster" --dry-run \
    >"$work/inject.log" 2>&1
  plant "$primary" 'umount /sys/block'
  check "no hold cuts a node off its disk" grep -q 'a disk on the network' "$work/inject.log"
}

without_protection() {
  local name
  with_guard lose_unflushed_writes
  while_users_upload run short-cut.yaml
  cp "$work/from-init.yaml" "$cluster"
  check "with the opt-in, users lose files" test -s "$work/lost"
  check "the report names real files" json_has "$result" '.files_at_risk.count > 0' .files_at_risk
  # A file that came and went between the two searches has left no name.
  while read -r name; do
    grep -q "/$name\$" "${result%/*}/files-at-risk.txt" || echo "$name"
  done < <(sed -n 's/: HTTP 200//p' "$work/lost") >"$work/not-named"
  check "among them each that is damaged" test ! -s "$work/not-named"
}

harmless() { # SCENARIO
  while_users_upload run "$1"
  check "every acknowledged file reads back" nothing_is_lost
}

attended() {
  harmless kill-prod-attended
  is_protected
}

nightly() {
  local night
  with_guard rely_on_power_control
  sed -i '/^nights:/s/faults: never/faults: nightly/' "$cluster"
  while_users_upload ends_well night --cluster "$cluster" --yes
  cp "$work/from-init.yaml" "$cluster"
  check "every acknowledged file reads back" nothing_is_lost
  night=$(ls -d "$work"/home/runs/*-night | tail -n 1)/night.json
  check "every nightly fault has run" json_has "$night" \
    '(.runs | length) > 10 and .passed_over == []' '[.runs[].scenario, .passed_over]'
  check "the rehearsal says what a power cut would lose" json_has "$night" \
    '.runs[0].rehearsal.summary | contains("a power cut now would lose")' '.runs[0]'
}

[ $# -gt 0 ] || set -- short_cut skipped_flush
for case in "$@"; do
  say "-- $case"
  $case
done
finish
