#!/usr/bin/env bash
# rehearsal_test PROGRAM [OPTIONS] CASE...: `ernstfall rehearse` on a lab: healthy, with planted defects, and interrupted.
# Each case is a function below, with its arguments. The options are those of lab_functions.sh.
# shellcheck disable=SC2016 # nodes expand their own commands
set -uo pipefail
. "$(dirname "$0")/lab_functions.sh"
. "$(dirname "$0")/rehearsal_functions.sh"

never_paused() {
  check "the result shows no pause" json_has "$result" '.rehearsals[0].pause_ms == 0' .rehearsals
  check "DRBD saw no event" not_seen mirror 'dmesg | diff /run/dmesg-before - | grep "^>.*drbd"'
}
# For the cases after it, mirror's DRBD lies on a disk without device-mapper.
plain_disk() {
  plant mirror 'disk=/dev/$(ls /sys/class/block/dm-0/slaves) && drbdadm down r0 && dmsetup remove data &&
    sed -i "s,/dev/mapper/data,$disk," /etc/drbd.d/r0.res && mkdir -p /etc/systemd/system/drbd-r0.service.d &&
    printf "[Service]\nExecStartPre=-dmsetup remove data\n" >/etc/systemd/system/drbd-r0.service.d/plain.conf &&
    systemctl daemon-reload && sync && drbdadm up r0'
  check "mirror replicates to a plain disk" eventually 120 is_standby_again
}
detaches_briefly() {
  could_take_over
  says 'except for a moment at each end' .rehearsals[0].steps.copy.what
  check "both gaps were measured" json_has "$result" '.rehearsals[0].pause_ms > 0' .rehearsals
  say "pause: $(jq .rehearsals[0].pause_ms "$result") ms"
}

healthy() {
  "$program" rehearse --lab "$lab" --runs "$runs" --dry-run >"$work/plan" 2>&1
  check "the dry run says that replication goes on" grep -q 'replication goes on' "$work/plan"
  plant mirror 'dmesg >/run/dmesg-before'
  # Planted: while somebody holds the disk open, its page cache keeps what was read before the run's files were written.
  plant mirror 'systemd-run --unit=reader sh -c "exec </dev/mapper/data; cat >/dev/null; touch /run/read; exec sleep 900"
    until [ -e /run/read ]; do sleep 0.2; done'
  could_take_over
  never_paused
  says 'all .* in use are equal on both disks'
  check "the evidence is whole" json_has "$result" '.rehearsals[0] | .evidence_level == 4 and .coverage.compared_share == 1' .rehearsals
  check "mirror was never Primary" not_seen mirror 'dmesg | grep "role( Secondary -> Primary"'
  check "the service wrote nothing to mirror" not_seen mirror 'find /var/log/apache2 /run/apache2 -newer /run/read | grep .'
  check "no run folder holds the password" test -z "$(grep -rlFf "$files/password" "$runs")"
  plant mirror 'systemctl stop reader'
}

# The service tries what `apachectl start` did outside its unit, and more.
confined() {
  plant mirror 'printf "%s\n" "[Service]" "RuntimeDirectory=kept" "ExecStartPre=-+drbdadm primary r0" \
    "ExecStartPre=-systemctl start cloud-primary" "ExecStartPre=touch /etc/escaped /run/kept/escaped /srv/cloud/escaped" \
    "ExecStartPre=-pkill haproxy" "ExecStartPre=test ! -e /dev/drbd0" "ExecStartPre=bash -c \"! : </dev/tcp/10.77.0.11/22\"" \
    >/etc/systemd/system/apache2.service.d/escape.conf; mkdir /run/kept; systemctl daemon-reload'
  could_take_over
  check "nothing escaped" on_node mirror '[ ! -e /etc/escaped ] && rmdir /run/kept && ! dmesg | grep "role( Secondary -> Primary"'
}

# A second unit, which starts after users are served, and whose settings lie on the volume.
second_unit() {
  plant prod 'echo "DB_LOGIN=correct-horse" >/srv/cloud/db.env'
  plant mirror 'ln -s /srv/cloud/db.env /etc/db.env
    echo "sleep 3; echo error: \$DB_LOGIN db://me:battery@db \$(stat -c %a:%G \$STATE_DIRECTORY); exit 1" >/etc/db.sh
    printf "%s\n" "[Service]" Type=oneshot User=www-data EnvironmentFile=/etc/db.env StateDirectory=db StateDirectoryMode=0700 \
      "ExecStart=sh /etc/db.sh" >/etc/systemd/system/db.service'
  sed 's/"apache2.service"/&, "db.service"/' "$files/cluster.yaml" >"$work/two.yaml"
  "$program" rehearse --cluster "$work/two.yaml" --runs "$runs" --json >"$result" 2>"$work/log"
  says 'the service does not work there .error: [*]{3} db://[*]{3}@db 700:www-data'
  check "no run folder holds its secrets" test -z "$(grep -rlE 'correct-horse|me:battery' "$runs")"
}

wrong_mount_unit() {
  plant mirror 'sed -i s/drbd0/drbd7/ /etc/systemd/system/srv-cloud.mount; systemctl daemon-reload'
  rehearse 1
  says 'srv-cloud.mount mounts /dev/drbd7, which does not exist'
}

# After plain_disk: attaching would apply it.
edited_resource() {
  plant mirror 'sed -i "s/protocol C;/& cram-hmac-alg sha1; shared-secret staple;/" /etc/drbd.d/r0.res'
  "$program" rehearse --lab "$lab" --runs "$runs" >"$work/log" 2>&1
  check "it does not begin" grep 'does not run as its configuration file says' "$work/log"
  check "and keeps the secret" test -z "$(grep staple "$work/log")"
}

online_verify() {
  for node in prod mirror; do plant $node 'sed -i "s/protocol C;/& verify-alg crc32c;/" /etc/drbd.d/r0.res; drbdadm adjust r0'; done
  plant prod 'drbdadm verify r0; until dmesg | grep "Online verify *done"; do sleep 1; done'
  could_take_over
  says 'found no difference' .rehearsals[0].steps.verify.what
}

alter_old_file() {
  plant prod 'head -c 64K /dev/urandom >"/srv/cloud/old: photo"; sync'
  plant mirror 'disk=$(drbdadm sh-ll-dev r0); blockdev --flushbufs $disk; dd if=/dev/urandom of=$disk bs=512 count=1 oflag=direct,seek_bytes \
    seek=$(($(debugfs -D -R "bmap \"/old: photo\" 3" $disk) * $(dumpe2fs -h $disk | sed -n "s/^Block size: *//p")))'
}
altered_block() {
  alter_old_file
  rehearse 1
  says "its disk differs from the Primary's.* in /srv/cloud/old: photo, although DRBD says UpToDate"
  check "the evidence ends at E1" json_has "$result" '.rehearsals[0].evidence_level == 1' .rehearsals
}
# After altered_block.
finding_stays_until_repaired() {
  rehearse 1 'compare: 4KiB'
  says '/srv/cloud/old: photo'
  for node in prod mirror; do plant $node 'sed -i "s/protocol C;/& verify-alg crc32c;/" /etc/drbd.d/r0.res; drbdadm adjust r0'; done
  plant prod 'dmesg -C; drbdadm verify r0; until dmesg | grep "Online verify *done"; do sleep 1; done'
  plant mirror 'drbdadm disconnect r0 && drbdadm connect r0'
  eventually 60 is_standby_again
  rehearse 0 'compare: 4KiB'
}
part_by_part() {
  rm -f "$runs"/compared-*
  rehearse 0 'compare: 4MiB'
  says 'only [0-9]+ % of the .* in use were compared so far'
  check "the evidence ends at E1" json_has "$result" '.rehearsals[0].evidence_level == 1' .rehearsals
  rehearse 0 'compare: 1GiB'
  says 'in use are equal'
}
# As after a first sync that was skipped. A file that is only allocated holds no data either.
free_space_differs() {
  rm -f "$runs"/compared-*
  plant prod 'head -c 30M /dev/zero >/srv/cloud/gone; sync'
  plant mirror 'disk=$(drbdadm sh-ll-dev r0); blockdev --flushbufs $disk; size=$(dumpe2fs -h $disk | sed -n "s/^Block size: *//p")
    debugfs -D -R "dump_extents -l /gone" $disk | awk "NR > 1 {print \$(NF - 3), \$NF}" | while read -r first count; do
      dd if=/dev/urandom of=$disk bs=$size seek=$first count=$count conv=fsync || exit; done'
  plant prod 'rm /srv/cloud/gone; sync; fallocate -l 50M /srv/cloud/reserved; sync'
  could_take_over
  says 'in use are equal'
}

disconnected() {
  plant mirror 'drbdadm disconnect r0'
  "$program" rehearse --lab "$lab" --runs "$runs" >"$work/log" 2>&1
  check "it does not begin" test $? = 69
  check "and says since when" grep 'mirror may not be able to take over now.*r0 is not in sync.*StandAlone (last connected 2' "$work/log"
  check "and leaves it so" on_node mirror 'drbdadm cstate r0 | grep StandAlone'
}

# Cut off so secretly that even DRBD says UpToDate: the disk drops every write from the middle of the baseline on.
dropped_writes() {
  plant mirror 'modprobe dm-flakey; dmsetup table data | tee /run/table | dmsetup create below &&
    echo "0 $(blockdev --getsz /dev/mapper/below) linear /dev/mapper/below 0" | dmsetup load data && dmsetup resume data'
  begin_rehearsal 'compare: 0B'
  eventually 120 on_node prod 'ls /srv/cloud/files/*/ernstfall-*/ledger.webdav-10 && sync'
  plant mirror 'sed "s/linear\(.*\)/flakey\1 0 3600 1 drop_writes/" /run/table | dmsetup load below; dmsetup resume below'
  reaches files:
  plant mirror 'dmsetup load below </run/table; dmsetup resume below'
  wait "$harness"
  says 'its copy is not current.*acknowledged files are missing.*overwritten file is at version'
}

needs_repair() {
  plant prod 'systemctl stop srv-cloud.mount && debugfs -w -R "sif /status.php links_count 5" /dev/drbd0 && systemctl start apache2'
  rehearse 1
  says 'the file system needs repair.*ref count is 5'
}

missing_configuration() {
  plant mirror 'mv /etc/apache2/ports.conf /root'
  rehearse 1
  says 'the service does not work there.*ports.conf'
  plant mirror 'mv /root/ports.conf /etc/apache2'
}

night_without_standby() {
  plant mirror 'rm /etc/apache2/ports.conf'
  "$program" night --lab "$lab" --runs "$work/nights" --json >"$result" 2>"$work/log"
  check "the night is bad" test $? = 1
  check "and injects no fault" json_has "$result" '[.runs[].scenario] == ["rehearsal"] and any(.passed_over[]; .reason == "no-standby")'
}

needs_another_machine() {
  plant mirror 'printf "%s\n" "[Service]" "ExecStartPre=curl -sS http://10.77.0.11:9000" >/etc/systemd/system/apache2.service.d/store.conf
    systemctl daemon-reload'
  rehearse 2
  says 'not known whether.*it called other machines.*10.77.0.11:9000'
}

lvm_on_top() {
  plant prod 'echo "devices { global_filter = [ \"a|drbd|\", \"r|.*|\" ] }" >/etc/lvm/lvmlocal.conf'
  plant prod 'cp -aT /srv/cloud /root/cloud && systemctl stop srv-cloud.mount && wipefs -a /dev/drbd0 && vgcreate top /dev/drbd0 &&
    lvcreate -n cloud -l 100%FREE top && mkfs.ext4 /dev/top/cloud && sed -i "s|^What=.*|What=/dev/top/cloud|" /etc/systemd/system/srv-cloud.mount &&
    systemctl daemon-reload && mount /dev/top/cloud /srv/cloud && cp -aT /root/cloud /srv/cloud && systemctl start apache2'
  plant mirror 'systemd-run --unit=events sh -c "exec udevadm monitor -k -s block >/run/events"'
  rehearse 2
  says 'not known whether.*it holds LVM2_member'
  check "no copy was made" not_seen mirror 'systemctl stop events; grep dm- /run/events'
  check "the disks were compared all the same" json_has "$result" '.rehearsals[0].evidence_level == 3' .rehearsals
}

unknown_user() {
  plant mirror ': >/etc/apache2/cloud.htpasswd'
  rehearse 1 'start_max: 10s'
  says 'the service does not work there.*HTTP 401'
}

full_room() {
  rehearse 2 'room: 4KiB'
  says 'not known whether.*copy-on-write file is full'
}

upgrade() {
  plant prod 'cp /bin/sleep /tmp/dpkg; systemd-run /tmp/dpkg 100'
  "$program" rehearse --lab "$lab" --runs "$runs" >"$work/log" 2>&1
  check "it does not begin" grep 'prod.*packages are being changed' "$work/log"
}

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
prod_dies() {
  in_the_middle
  "$program" lab power prod off --lab "$lab"
  gives_up_the_copy
  "$program" lab power prod on --lab "$lab"
  ends_without_a_verdict
}
prod_dies_with_the_harness() {
  dead_man=60s in_the_middle
  kill_harness
  "$program" lab power prod off --lab "$lab"
  gives_up_the_copy
  "$program" lab power prod on --lab "$lab"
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

# These need topologies/storage.yaml.
file_system() { # TYPE [DEVICE]
  plant prod "cp -aT /srv/cloud /root/cloud && systemctl stop srv-cloud.mount && wipefs -a /dev/drbd0 && ${prepare:-:} && mkfs.$1 ${2:-/dev/drbd0} &&
    sed -i 's|^Type=.*|Type=$1|; s|^What=.*|What=${2:-/dev/drbd0}|' /etc/systemd/system/srv-cloud.mount && systemctl daemon-reload &&
    mount ${2:-/dev/drbd0} /srv/cloud && cp -aT /root/cloud /srv/cloud && systemctl start apache2"
  could_take_over
  says "$1 mounted.*in use are equal"
}
# After file_system, and by its content, since each file system has its own tools.
finds_altered_file() { # [PATTERN]
  plant prod 'yes "an old photo" | head -c 64K >/srv/cloud/photo; sync'
  plant mirror 'blockdev --flushbufs /dev/mapper/data; at=$(grep -abom 1 "an old photo" /dev/mapper/data | head -n 1 | cut -d : -f 1) &&
    dd if=/dev/urandom of=/dev/mapper/data bs=512 count=1 oflag=direct seek=$((at / 512))'
  rehearse 1
  says "differ ${1:-in /srv/cloud/photo}"
}
# On btrfs the kernel would refuse the real volume while a copy with the same id is mounted.
has_another_id() {
  local uuid
  uuid=$("$program" lab ssh prod --lab "$lab" -- findmnt -n -o UUID /srv/cloud)
  in_the_middle
  check "mirror's kernel and udev do not know $uuid" not_seen mirror \
    "udevadm trigger -s block; udevadm settle; [ -z '$uuid' ] || ls -l /sys/fs/btrfs /dev/disk/by-uuid | grep -v dm-0 | grep $uuid"
  go_on
}
luks() {
  for node in prod mirror; do plant $node 'echo test-key >/etc/cloud.key; echo "cloud /dev/drbd0 /etc/cloud.key noauto" >/etc/crypttab'; done
  prepare='cryptsetup -q luksFormat --pbkdf pbkdf2 --pbkdf-force-iterations 1000 /dev/drbd0 /etc/cloud.key &&
    cryptsetup open --key-file /etc/cloud.key /dev/drbd0 cloud' file_system ext4 /dev/mapper/cloud
  has_another_id
  plant mirror 'echo old-key >/etc/cloud.key'
  rehearse 1
  says 'cloud.key does not unlock it'
}
lvm() { # thick | thin
  local volume='-L 400M vg'
  [ "$1" = thick ] || volume='-L 900M -V 400M --thinpool vg/pool'
  plant mirror "modprobe loop; truncate -s 1G /root/pv && vgcreate vg \$(losetup -f --show /root/pv) && lvcreate -n data $volume &&
    drbdadm down r0 && sed -i s,/dev/mapper/data,/dev/vg/data, /etc/drbd.d/r0.res && drbdadm create-md r0 && drbdadm up r0"
  eventually 180 is_standby_again
  plant mirror 'dmesg >/run/dmesg-before'
  could_take_over
  never_paused
  check "LVM's link is still there" on_node mirror '[ -b /dev/vg/data ]'
}

reset() {
  "$program" lab reset --lab "$lab" >"$work/reset.log" 2>&1 || { cat "$work/reset.log"; exit 1; }
  rm -f "$work"/10.* "$runs"/compared-*
}

first_on_the_processors # a starved lab has outages of its own
bring_lab_up
for one; do
  say "== $one"
  $one
done
finish
