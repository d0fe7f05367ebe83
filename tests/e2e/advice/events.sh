# shellcheck shell=bash disable=SC2154,SC2034 # the test and its other parts share the variables
# events: what can happen to a cluster. Each takes a node, and some take the far end of a link too.

# An event that stands here twice is twice as likely.
events=(power_cut power_cut power_cut_for_good power_cut_for_good power_cycle blackout reboot
  shutdown freeze hang cut cut isolate isolate unplug flap lose_disk stop_service stop_drbd
  demote disconnect fill read_only damage promote promote move quorum_off)

power_cut() { switch_off "$1"; }
power_cut_for_good() {
  switch_off "$1"
  [ "$1" = $entry ] || gone[$1]=yes
}
power_cycle() {
  switch_off "$1"
  switch_on "$1"
}
blackout() { # NODE: the one that comes back first
  switch_off prod
  switch_off mirror
  switch_on "$1"
}
has_other_boot() { # NODE BOOT-ID
  local now
  now=$(limit_s=5 run_on "$1" 'cat /proc/sys/kernel/random/boot_id' 2>/dev/null) && [ "$now" != "$2" ]
}
# A node whose I/O is suspended cannot shut down, so its owner ends that with the power switch.
reboot() {
  local boot
  boot=$(run_on "$1" 'cat /proc/sys/kernel/random/boot_id')
  run_on "$1" 'systemctl --no-block reboot'
  if eventually 100 has_other_boot "$1" "$boot"; then has_booted "$1"; else power_cycle "$1"; fi
}
shutdown() {
  run_on "$1" 'systemctl --no-block poweroff'
  eventually 100 is_off "$1"
  switch_off "$1"
}
freeze() {
  signal_machine STOP "$1"
  condition[$1]=frozen
}
# The kernel goes on answering DRBD and ping.
hang() {
  run_on "$1" 'systemd-run -q --on-active=1 --timer-property=AccuracySec=10ms \
    sh -c "kill -STOP -1"'
  eventually 20 not answers "$1"
  condition[$1]=hung
}
not() { ! "$@"; }

cut() { cut_link "$1" "$2"; }
isolate() {
  local other
  for other in "${!condition[@]}"; do [ "$other" = "$1" ] || cut_link "$1" "$other"; done
}
unplug() {
  isolate "$1"
  [ "$1" = $entry ] || unplugged[$1]=yes
}
plug() { repair_links_of "$1"; }
flap() {
  for _ in 1 2 3; do
    cut_link "$1" "$2"
    draw 8
    sleep $((drawn + 1))
    repair_link "$1" "$2"
    upload
  done
}

lose_disk() { [ "$1" = $entry ] || break_disk "$1"; }
stop_service() {
  if [ -n "$has_pods" ]; then
    run_on $entry 'kubectl scale deployment/cloud --replicas=0'
  else
    run_on "$1" 'systemctl stop apache2'
  fi
}
demote() {
  [ -z "$has_pods" ] || ! is "$1" role Primary || limit_s=90 run_on $entry \
    'kubectl scale deployment/cloud --replicas=0 && kubectl wait --for=delete pod -l app=cloud'
  run_on "$1" 'systemctl stop apache2; umount /srv/cloud; drbdadm secondary r0'
}
stop_drbd() {
  demote "$1"
  run_on "$1" 'drbdadm down r0'
}
disconnect() { run_on "$1" 'drbdadm disconnect r0'; }
fill() {
  run_on "$1" 'mountpoint -q /srv/cloud || exit
    fallocate -l "$(($(stat -f -c "%a * %S" /srv/cloud)))" /srv/cloud/filler
    cat /dev/zero >>/srv/cloud/filler'
}
read_only() { run_on "$1" '! mountpoint -q /srv/cloud || mount -o remount,ro /srv/cloud'; }
damage() {
  run_on "$1" 'mountpoint -q /srv/cloud && mount -o remount,errors=remount-ro /srv/cloud &&
    echo test >/sys/fs/ext4/drbd0/trigger_fs_error'
}

# The owner does not ask `check`, and does not take no for an answer.
promote() {
  [ "$1" != $entry ] && ! is "$1" disk Inconsistent || return 0
  run_on "$1" 'drbdadm primary r0 || drbdadm primary --force r0' || return
  has_overridden_drbd=yes
  run_on "$1" 'mountpoint -q /srv/cloud || mount /dev/drbd0 /srv/cloud' &&
    blame_owner_for_what_lacks "$1"
}
move() {
  promote "$1" && [ -z "$has_pods" ] && is_in_service "$1" || return
  run_on $entry "point-ingress $1"
}
is_in_service() { run_on "$1" 'mountpoint -q /srv/cloud && systemctl start apache2'; }
quorum_off() {
  is "$1" option majority && [ "$1" != $entry ] || return 0
  has_overridden_drbd=yes
  run_on "$1" 'drbdsetup resource-options r0 --quorum=off'
  # With `on-no-quorum io-error` its file system may have failed by now.
  ! is "$1" volume failed || [ -n "$has_pods" ] ||
    run_on "$1" 'systemctl stop apache2; umount /srv/cloud; systemctl start apache2'
}

happen() { # EVENT NODE [NODE]
  happened+=" $(IFS=:; echo "$*")"
  note "EVENT $*"
  read_truth
  "$@" >>"$log" 2>&1
}
# Uploads go on while DRBD notices what has happened.
let_it_settle() {
  local until=$((SECONDS + ${1:-12}))
  while upload; [ $SECONDS -lt $until ]; do sleep 1; done
}

# Most events hit the Primary, as those on other nodes rarely cut users off.
random_event() {
  local event node=prod far
  read_truth
  ! is mirror role Primary || node=mirror
  draw ${#events[@]}
  event=${events[drawn]}
  case $event in promote | move) node=$(other_copy $node) ;; esac
  draw 8
  case $drawn in 0 | 1) node=$(other_copy "$node") ;; 2) node=$entry ;; esac
  runs "$node" || node=$(other_copy "$node")
  runs "$node" || event=power_cycle
  [ "$event" != blackout ] || [ "$node" != $entry ] || node=mirror
  [ "$event" != power_cycle ] || unset "gone[$node]"
  far=$(other_copy "$node")
  draw 3
  [ "$drawn" != 0 ] || [ "$node" = $entry ] || far=$entry
  case $event in
    cut | flap) happen "$event" "$node" "$far" ;;
    *) happen "$event" "$node" ;;
  esac
  draw 4
  let_it_settle $((drawn * 5))
}
