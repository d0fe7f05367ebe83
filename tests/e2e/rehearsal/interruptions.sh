# interruptions: cases of rehearsal_test.sh in which users write, or the harness, a node or the network fails.
# shellcheck disable=SC2016 # nodes expand their own commands

slow_service() { plant mirror 'printf "[Service]\nExecStartPre=sleep 50\n" >/etc/systemd/system/apache2.service.d/slow.conf; systemctl daemon-reload; sync'; }
begin_writer() {
  plant prod 'cat >/run/writer <<"END"
use IO::Handle;
open(my $file, ">", "/srv/cloud/numbers") or die;
$| = 1;
for (my $n = 1;; ++$n) {
  my ($began) = `cat /proc/uptime` =~ /^(\S+)/;
  syswrite($file, "$n\n") and $file->sync or die;
  my ($ended) = `cat /proc/uptime` =~ /^(\S+)/;
  printf "%d %d\n", $n, 1000 * ($ended - $began);
  select(undef, undef, undef, 0.05);
}
END'
  : >"$work/acknowledged"
  "$program" lab ssh prod --lab "$lab" -- perl /run/writer >"$work/acknowledged" 2>/dev/null </dev/null &
  writer=$!
  eventually 30 test -s "$work/acknowledged" || bad "the writer does not write"
}
end_writer() {
  on_node prod 'pkill -f "^perl /run/writer"'
  wait "$writer"
  local worst_ms
  worst_ms=$(sort -n -k 2 "$work/acknowledged" | tail -n 1 | cut -d ' ' -f 2)
  check "the worst of $(wc -l <"$work/acknowledged") flushed writes took $worst_ms ms" test "$worst_ms" -lt 1000
}
with_writer() { # CASE ARGUMENT...
  begin_writer
  "$@"
  end_writer
}
large_upload() {
  slow_service
  begin_rehearsal 'room: 8MiB'
  reaches mount:
  plant prod 'dd if=/dev/zero of=/srv/cloud/upload bs=1M count=40 oflag=direct; rm /srv/cloud/upload'
  ends_without_a_verdict
  says 'copy-on-write file is full'
}

# The keeper dies too: the node has to help itself.
kill_harness() {
  local keeper
  keeper=$(pgrep -f "keeper.* $runs/")
  check "the run has a keeper" test -n "$keeper"
  # shellcheck disable=SC2086 # a list
  kill -KILL $keeper "$harness"
  wait "$harness" 2>/dev/null
}
recovers() {
  check "mirror replicates again by itself, and nothing is left" eventually 180 is_standby_again
  check "heal agrees" "$program" heal "$(find "$runs" -maxdepth 1 -name '2*' | sort | tail -n 1)" >"$work/heal.log" 2>&1
}
killed_at() { # PATTERN SECONDS
  begin_rehearsal
  reaches "$1"
  # Nothing is touched before the timer is armed, and only `heal` removes a half-made one.
  [ "$1" != inject ] || plant mirror 'until systemctl list-timers | grep ernstfall-; do :; done'
  sleep "$2"
  kill_harness
  recovers
}
in_the_middle() {
  slow_service
  begin_rehearsal
  reaches mount:
  eventually 60 on_node mirror 'pgrep -fx "sleep 50"'
}
cannot_be_found() {
  in_the_middle
  plant mirror 'udevadm trigger -s block; udevadm settle; drbdadm adjust r0'
  check "no link and no scan leads to the copy" not_seen mirror \
    'ls -l /dev/disk/by-uuid /dev/disk/by-label | grep dm-[1-9]; links=$?; blkid -c /dev/null | grep -E "ernstfall|loop" || [ $links = 0 ]'
  check "mirror still replicates" on_node mirror '[ "$(drbdadm dstate r0)" = UpToDate/UpToDate ] && dmsetup table | grep snapshot-origin'
  go_on
}
go_on() {
  plant mirror 'pkill -fx "sleep 50"; rm /etc/systemd/system/apache2.service.d/slow.conf; systemctl daemon-reload'
  wait "$harness"
  check "mirror is a standby again, and nothing is left" is_standby_again
}
# What lvextend and lvcreate --snapshot do to the disk meanwhile.
table_changes() {
  plant mirror 'dmsetup table data >/run/table'
  in_the_middle
  plant mirror 'read -r _ all _ below at </run/table
    printf "0 8 linear $below $at\n8 $((all - 8)) linear $below $((at + 8))\n" | dmsetup load data && dmsetup resume data'
  ends_without_a_verdict
  says "somebody has changed the disk's device-mapper table"
  check "their table stays" on_node mirror '[ "$(dmsetup table data | wc -l)" = 2 ]'
}
# prod loses its power so many seconds after the copy is begun; mirror takes over as a runbook would.
takeover_after() { # SECONDS
  local uuid last
  uuid=$("$program" lab ssh prod --lab "$lab" -- blkid -p -s UUID -o value /dev/drbd0)
  begin_writer
  begin_rehearsal
  reaches inject
  sleep "$1"
  "$program" lab power prod off --lab "$lab" >/dev/null
  kill "$writer"
  last=$(tail -n 1 "$work/acknowledged" | cut -d ' ' -f 1)
  check "mirror is promoted without force" eventually 60 on_node mirror 'drbdadm primary r0'
  check "UUID= mounts the real volume" on_node mirror "mount UUID=$uuid /srv/cloud && findmnt -n -o SOURCE /srv/cloud | grep -x /dev/drbd0"
  check "all $last flushed writes are there" on_node mirror "[ \"\$(head -n $last /srv/cloud/numbers | cksum)\" = \"\$(seq $last | cksum)\" ]"
  kill -TERM "$harness" 2>/dev/null
  "$program" lab power prod on --lab "$lab" >/dev/null
  rm -f "$work"/10.*
  check "prod follows mirror, without a split brain" eventually 120 on_node mirror \
    '[ "$(drbdadm dstate r0 | cut -d / -f 1)" = UpToDate ] && drbdsetup events2 --now r0 | grep "replication:Established peer-disk:UpToDate" && ! dmesg | grep -i split-brain'
  check "the copy is gone" eventually 60 not_seen mirror 'dmsetup table | grep -E "ernstfall|snapshot"'
  kill_all_of_the_run
}
# The cluster is not as it was, so the run would wait for minutes.
kill_all_of_the_run() {
  # shellcheck disable=SC2046 # a list
  kill -KILL $(pgrep -f "keeper.* $runs/") "$harness" 2>/dev/null
  wait "$harness" 2>/dev/null
  rm -rf "$runs"
}
takeovers() { # COUNT SECONDS: at random moments within so many seconds
  local moment
  for _ in $(seq "$1"); do
    moment=$((RANDOM % $2)).$((RANDOM % 10))
    say "prod dies after $moment s"
    takeover_after "$moment"
    reset
  done
}
gives_up_the_copy() {
  local began=$SECONDS
  check "mirror has given up the copy" eventually 30 not_seen mirror 'dmsetup table | grep snapshot'
  say "after $((SECONDS - began)) s"
}
ends_without_a_verdict() {
  wait "$harness"
  says 'not known whether'
  recovers
}
gives_up_the_copy_while_prod_is_off() {
  "$program" lab power prod off --lab "$lab"
  gives_up_the_copy
  "$program" lab power prod on --lab "$lab"
}
prod_dies() {
  in_the_middle
  gives_up_the_copy_while_prod_is_off
  ends_without_a_verdict
}
prod_dies_with_the_harness() {
  dead_man=60s in_the_middle
  kill_harness
  gives_up_the_copy_while_prod_is_off
  recovers
}
mirror_restarts() {
  in_the_middle
  kill_harness
  "$program" lab power mirror off --lab "$lab" && "$program" lab power mirror on --lab "$lab"
  recovers
}
network_cut() {
  in_the_middle
  plant mirror 'link=$(ip -o route get 10.77.0.11 | cut -d " " -f 3)
    systemd-run --collect sh -c "sleep 1; ip link set $link down; sleep 20; dmsetup table >/run/alone; ip link set $link up"'
  ends_without_a_verdict
  check "mirror had removed the copy alone" on_node mirror '[ -s /run/alone ] && ! grep snapshot /run/alone'
}
# Every byte, by other means than the rehearsal's own.
same_data() {
  local node sums=()
  plant prod 'fsfreeze -f /srv/cloud'
  for node in prod mirror; do
    sums+=("$("$program" lab ssh $node --lab "$lab" -- sh -c \
      'dd if="$(drbdadm sh-ll-dev r0)" bs=1M iflag=direct,count_bytes count=$(($(cat /sys/block/drbd0/size) * 512)) status=none | cksum')")
  done
  plant prod 'fsfreeze -u /srv/cloud'
  check "no data differ: ${sums[*]}" test "${sums[0]}" = "${sums[1]}" -a "${sums[0]#* }" -gt 0
}

under_load() { # RUNS
  plant prod 'systemd-run --unit=writer sh -c "while sleep 0.3; do dd if=/dev/urandom of=/srv/cloud/busy bs=64K count=4 conv=fsync status=none; done"'
  for _ in $(seq "$1"); do
    sleep "$((RANDOM % 3)).$((RANDOM % 10))"
    could_take_over
  done
  plant prod 'systemctl stop writer'
}
