# units: the cases of trial_test.sh for a service that is a systemd unit. `units` comes first.
units() {
  node mirror 'cat >/usr/local/sbin/cloud-version; chmod +x /usr/local/sbin/cloud-version
    printf "%s\n" "[Service]" ExecStart= "ExecStart=/usr/local/sbin/cloud-version old" >/etc/systemd/system/apache2.service.d/version.conf
    systemctl daemon-reload' <"$top/tests/e2e/trial/cloud-version"
  plant prod 'cd /srv/cloud/files/einstein && mkdir -p album/2025 && echo words | tee "album/2025/diary & notes.txt" album/letter.txt "album/Übung 100%.txt"'
}
version() { trial "$1" --command "cloud-version $2" --migrated-when migrated "${@:3}"; } # EXIT-CODE VERSION OPTION...

does_not_start() {
  version 1 one-way
  says 'does not start: fatal: no service account'
  not_recorded never-shown
  not_recorded diary
}
no_way_back() {
  version 1 one-way --before-start 'sleep 2; touch /srv/cloud/prepared' --after-start 'test -e /srv/cloud/format-2'
  trial_has '.verdict == "pass" and .rollback == "fail" and (.steps.rollback.what | test("format 2")) and .downtime_ms > 2000 and (.steps.stop.what | test("^ended"))'
  trial_has '.steps.cuts.verdict == "pass"'
}
breaks_after_a_cut() {
  cuts=5 version 1 fragile
  says 'does not survive a power cut: .* after 1 of 2 power cuts .fatal: the note is lost'
}
is_cured_by_a_mount_option() {
  plant prod 'mount -o remount,sync /srv/cloud'
  cuts=3 version 0 fragile
  plant prod 'mount -o remount,async /srv/cloud'
  trial_has '.steps.cuts.verdict == "pass"'
}
loses_files() {
  version 1 loses
  trial_has '.counts | .missing == 1 and .changed == 1'
  check "the page says how to see which" grep -qF -- --show-names "$runs/latest/report.html"
  not_recorded diary
}
names_if_asked() {
  version 1 loses --show-names
  says 'einstein/album/2025/diary & notes.txt'
}
migrates_in_background() {
  trial 0 --command 'cloud-version background'
  trial_has '.migration_ms > 10000 and .downtime_ms < .migration_ms and .rollback == "pass"'
}
migration_fails() {
  version 1 gives-up
  says 'migration fails: failed to migrate space: it is disabled'
}
takes_no_uploads() {
  version 1 read-only
  says 'Uploads fail with the new version'
}
outgrows_room() {
  version 2 grows --room 16MiB
  says 'copy-on-write file is full'
  check "the page names the setting" grep -qF -- '--room (now 16MiB' "$runs/latest/report.html"
}
ends_when_uploads_fail() {
  dead_man=60s begin_harness try-upgrade --command 'cloud-version old' --migrated-when never --migration-max 3min
  reaches 'new start:'
  plant prod 'find /srv/cloud/files/einstein -type d -exec chmod u-w {} +'
  reaches undo
  plant prod 'find /srv/cloud/files/einstein -type d -exec chmod u+w {} +'
  wait "$harness"
  check "the guard ended the trial" grep -q service_error_rate "$result"
  trial_has '.verdict == "unknown"'
  check "mirror is a standby again, and nothing is left" is_standby_again
}
unit_deletes() {
  remember_outside
  version 1 deletes
  says 'all is deleted'
  outside_is_the_same
}
unit_killed_after() { kill_trial "$1" --command 'cloud-version old' --before-start 'sleep 2' --after-start 'sleep 2' --migrated-when migrated; }
shuts_the_gate() {
  begin_harness gate --scenario kill-service --command 'cloud-version one-way' --migrated-when migrated
  wait "$harness"
  check "exit code 1" test $? = 1
  check "the trial shuts the gate, and no fault follows" json_has "$result" '.outcome == "shut" and .trial.steps.new.verdict == "fail" and .scenarios[0].now == []'
}
