# defects: cases of rehearsal_test.sh with a healthy standby, and with one that could not take over.
# shellcheck disable=SC2016 # nodes expand their own commands

never_paused() {
  check "the result shows no pause" json_has "$result" '.rehearsals[0].pause_ms == 0' .rehearsals
  check "DRBD saw no event" not_seen mirror 'dmesg | diff /run/dmesg-before - | grep "^>.*drbd"'
}
# For the cases after it, mirror's DRBD lies on a disk without device-mapper. udev opens a device now and then, hence --retry.
plain_disk() {
  plant mirror 'disk=/dev/$(ls /sys/class/block/dm-0/slaves) && drbdadm down r0 && dmsetup remove --retry data &&
    sed -i "s,/dev/mapper/data,$disk," /etc/drbd.d/r0.res && mkdir -p /etc/systemd/system/drbd-r0.service.d &&
    printf "[Service]\nExecStartPre=-dmsetup remove --retry data\n" >/etc/systemd/system/drbd-r0.service.d/plain.conf &&
    systemctl daemon-reload && sync && drbdadm up r0'
  check "mirror replicates to a plain disk" eventually 120 is_standby_again
}
dry_run_says() { # TEXT...
  local text
  "$program" rehearse --lab "$lab" --runs "$runs" --dry-run >"$work/plan" 2>&1
  for text; do check "the dry run says: $text" grep -q "$text" "$work/plan"; done
}
detaches_briefly() {
  dry_run_says 'is detached twice' 'without a second copy  moments at most'
  could_take_over
  says 'except for a moment at each end' .rehearsals[0].steps.copy.what
  check "both gaps were measured" json_has "$result" '.rehearsals[0].pause_ms > 0' .rehearsals
  say "pause: $(jq .rehearsals[0].pause_ms "$result") ms"
}
only_compares_at_night() {
  sed 's/^disposable: .*/disposable: false/; s/^  faults: .*/  faults: never/' \
    "$files/cluster-plain.yaml" >"$work/owner.yaml"
  plant mirror 'dmesg >/run/dmesg-before'
  "$program" lab exec --lab "$lab" -- "$program" night --cluster "$work/owner.yaml" \
    --runs "$work/owner-nights" --yes >"$work/night.out" 2>"$work/log"
  check "the night is inconclusive" test $? = 2
  say "$(head -n 8 "$work/night.out")"
  check "it names the key" grep -q nights.detach "$work/night.out"
  check "DRBD saw no event" not_seen mirror 'dmesg | diff /run/dmesg-before - | grep "^>.*drbd"'
  check "the disks were compared" json_has "$work/owner-nights/latest/result.json" \
    '.rehearsals[0].steps.blocks.verdict == "pass"' .rehearsals
  check "nothing is left" is_standby_again
}

healthy() {
  dry_run_says 'replication goes on throughout' 'without a second copy  none'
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
  plant mirror 'rm /etc/systemd/system/apache2.service.d/escape.conf; systemctl daemon-reload'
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
