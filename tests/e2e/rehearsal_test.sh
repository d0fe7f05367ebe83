#!/usr/bin/env bash
# rehearsal_test PROGRAM [OPTIONS] CASE...: `ernstfall rehearse` on a lab: healthy, with planted defects, and interrupted.
# Each case is a function below, with its arguments. The options are those of lab_functions.sh.
# shellcheck disable=SC2016 # nodes expand their own commands
set -uo pipefail
. "$(dirname "$0")/lab_functions.sh"
. "$(dirname "$0")/rehearsal_functions.sh"

healthy() {
  "$program" rehearse --lab "$lab" --runs "$runs" --dry-run >"$work/plan" 2>&1
  check "the dry run names the pause" grep -q 'replication pauses for up to' "$work/plan"
  # Planted: while somebody holds the disk open, its page cache keeps what was read before the run's files were written.
  plant mirror 'systemd-run --unit=reader sh -c "exec </dev/mapper/data; cat >/dev/null; touch /run/read; exec sleep 900"
    until [ -e /run/read ]; do sleep 0.2; done'
  could_take_over
  says 'stale pages' .rehearsals[0].steps.copy.what
  check "the pause was measured" json_has "$result" '.rehearsals[0] | .pause_ms > .service_up_ms and .resync_bytes != null' .rehearsals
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

# Reconnecting would apply it, and the Primary would refuse.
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

altered_block() {
  plant prod 'head -c 64K /dev/urandom >/srv/cloud/old; sync'
  plant mirror 'dd if=/dev/urandom of=/dev/mapper/data bs=512 count=1 oflag=direct,seek_bytes \
    seek=$(($(debugfs -D -R "bmap /old 3" /dev/mapper/data) * $(dumpe2fs -h /dev/mapper/data | sed -n "s/^Block size: *//p")))'
  rehearse 1
  says "its disk differs from the Primary's.*although DRBD says UpToDate"
  check "the evidence ends at E1" json_has "$result" '.rehearsals[0].evidence_level == 1' .rehearsals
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
  begin_rehearsal 'compare: 0B'
  eventually 120 on_node prod 'ls /srv/cloud/files/*/ernstfall-*/ledger.webdav-10 && sync'
  plant mirror 'modprobe dm-flakey; dmsetup table data | tee /run/table | sed "s/linear\(.*\)/flakey\1 0 3600 1 drop_writes/" | dmsetup load data; dmsetup resume data'
  reaches files:
  plant mirror 'dmsetup load data </run/table; dmsetup resume data'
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
pause_limit() {
  slow_service
  rehearse 2 'pause_max: 8s'
  says 'may pause for 8 s at most'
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
gives_up_the_copy() {
  local began=$SECONDS
  check "mirror is a standby again" eventually 30 not_seen mirror 'drbdadm cstate r0 | grep StandAlone || dmsetup ls | grep ernstfall'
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
    systemd-run --collect sh -c "sleep 1; ip link set $link down; sleep 20; dmsetup ls >/run/alone; ip link set $link up"'
  ends_without_a_verdict
  check "mirror had removed the copy alone" on_node mirror 'grep data /run/alone && ! grep ernstfall /run/alone'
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
  says "$1 mounted"
}
luks() {
  for node in prod mirror; do plant $node 'echo test-key >/etc/cloud.key; echo "cloud /dev/drbd0 /etc/cloud.key noauto" >/etc/crypttab'; done
  prepare='cryptsetup -q luksFormat --pbkdf pbkdf2 --pbkdf-force-iterations 1000 /dev/drbd0 /etc/cloud.key &&
    cryptsetup open --key-file /etc/cloud.key /dev/drbd0 cloud' file_system ext4 /dev/mapper/cloud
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
  plant mirror 'dmesg -C'
  could_take_over
  check "the result shows no pause" json_has "$result" '.rehearsals[0].pause_ms == 0' .rehearsals
  check "nor does the kernel's log" not_seen mirror 'dmesg | grep "conn( Connected"'
}

reset() {
  "$program" lab reset --lab "$lab" >"$work/reset.log" 2>&1 || { cat "$work/reset.log"; exit 1; }
  rm -f "$work"/10.*
}

first_on_the_processors # a starved lab has outages of its own
bring_lab_up
for one; do
  say "== $one"
  $one
done
finish
