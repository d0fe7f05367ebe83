#!/bin/sh
# rehearse: makes a writable copy of a standby's data, and takes it away with all that harness/execution/rehearsal started on it.
# $2 the disk below DRBD, $3 bytes for changes, $4 "later" if a step of the rehearsal is to choose the copy's moment.
. ./disk_copy.sh
. ../../../foundation/node_scripts/packages.sh

no_upgrade() {
  local busy
  busy=$(package_manager)
  [ -z "$busy" ] || no "packages are being changed here ($busy is running)"
}
is_replicating() {
  local why since
  why=$(trouble)
  [ -n "$why" ] || return 0
  values connection connection | grep -qvx Connected &&
    since=$(journalctl -kq --utc -o short-iso | grep "drbd ${res}[ :].*conn( Connected -> " | tail -n 1 | cut -c 1-16 | tr T ' ')
  no "$res is not in sync: $why${since:+ (last connected $since UTC)}"
}
same_boot() { grep -qsF "$(cat /proc/sys/kernel/random/boot_id)" "$keep/turn"; }

ready() {
  need drbdadm drbd-utils
  is_replicating
  need dmsetup dmsetup
  need losetup mount
  need perl perl-base
  no_upgrade
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here; only a standby can rehearse"
  find_volume "$2"
  if swappable_name >/dev/null; then
    say "keeps-replicating replication goes on throughout, because $disk allows a snapshot while it is in use"
    return
  fi
  drbd_ready # attaching applies the configuration file
  # A majority does not count a peer that gave up its disk in good order; any other quorum does.
  rule=$(must_say drbdsetup show "$res" | grep -E '^\s*quorum(\s+(all|[2-9])|-minimum-redundancy\s+(all|majority|[2-9]))' | tr -s ' \t' ' ')
  [ -z "$rule" ] || no "$disk would have to be detached for a moment, which could cost the Primary its quorum (${rule# })"
  say "price $disk is detached twice for a moment, in which new writes reach only the Primary"
}

apply() {
  trap '' HUP PIPE # a lost connection must not end this between detach and attach
  begin
  find_volume "$2"
  modprobe -qa loop dm-snapshot
  bytes=$(awk -v wanted="$3" '/^MemAvailable:/ {half = $2 * 512; printf "%.0f", half < wanted ? half : wanted}' /proc/meminfo)
  mkdir -m 700 "$room" && mount -t tmpfs -o "mode=700,size=$((bytes + 33554432))" "$mark" "$room" || no "$room cannot be made"
  cat >"$keep/watch" <<'EOF'
. ./rehearse_watch.sh
EOF
  systemd-run --quiet --collect --unit="$mark-watch" --property=OOMScoreAdjust=-1000 /bin/sh "$keep/watch" watch "$keep" "$res" "$mark" ||
    no "nothing would watch the rehearsal"
  is_replicating
  prepare_copy "$bytes"
  [ "$4" = later ] || take_copy
}

confirm() {
  [ -b "$copy" ] && dm status "$mark" | grep -q 'snapshot [0-9]' && has_our_table "$(cat "$keep/name")" ||
    no "$(cat "$keep/over" 2>/dev/null || sh "$keep/watch" look "$keep" "$res" "$mark" | grep . || say "$copy is no valid snapshot")"
  is_replicating
  say "$copy is a snapshot of the disk, and replication goes on"
}

end_step() {
  local pid
  if read -r pid <"$keep/step" && grep -qsF -- "$token" "/proc/$pid/cmdline"; then kill_tree "$pid"; fi
} 2>/dev/null
end_service() {
  local id
  timeout $((10 * time_scale)) systemctl stop "$mark-service-*"
  for id in "$room"/containers/*; do [ ! -e "$id" ] || timeout $((10 * time_scale)) "$keep/runc" --root "$room/containers" delete --force "${id##*/}"; done
  systemctl reset-failed "$mark-service-*"
  rm -f "/run/systemd/system/$mark-service-"*
} 2>/dev/null
unmount_all() {
  local part
  awk -v room="$room/" 'index($2, room) == 1 {print $2}' /proc/mounts | tac | while read -r part; do printf '%b\0' "$part"; done |
    timeout $((10 * time_scale)) xargs -0r umount --lazy
}

# containerd collects whatever neither an image nor a lease refers to, including half a download.
remove_fetched() (
  export ctr_space="$mark"
  for kind in leases images; do sh "$keep/ctr" $kind list --quiet | xargs -r sh "$keep/ctr" $kind rm --sync; done
  sh "$keep/ctr" leases create --id collect && sh "$keep/ctr" leases rm --sync collect
  sh "$keep/ctr" namespaces rm "$mark"
) >/dev/null 2>&1

# Containers and images of Docker or Podman. Prints those for which the command succeeds.
for_each_noted() { # FILE WORDS...
  local list="$keep/$1" engine name
  shift
  [ ! -e "$list" ] || while read -r engine name; do
    ! timeout $((20 * time_scale)) "$engine" "$@" -- "$name" </dev/null >/dev/null 2>&1 || say "$name"
  done <"$list"
}

# The disk gets its table back even if something holds on to the copy: each wait before that has a limit.
undo() {
  trap '' HUP PIPE
  [ -d "$keep" ] || return 0
  [ -e "$keep/over" ] || say "the rehearsal was ended" >"$keep/over"
  same_boot || rm -f "$keep/name" "$keep/detached" # a restart has put the disk back
  end_step
  end_service
  unmount_all
  remove_copy
  if [ -e "$keep/detached" ]; then take_linear_away; fi
  if [ -e "$keep/images" ]; then
    while read -r image; do sh "$keep/ctr" images unmount --rm "$image" >/dev/null 2>&1; done <"$keep/images"
  fi
  if [ -e "$keep/fetched" ]; then remove_fetched; fi
  for_each_noted created rm --force --volumes
  for_each_noted pulled rmi
  if [ -d "$room" ]; then umount --lazy "$room" 2>/dev/null; rmdir "$room"; fi
  return 0
}

undone() {
  if [ -e "$keep/detached" ] && read -r volume disk <"$keep/detached"; then
    [ -n "$(dm_number "$mark-disk")" ] || no "$volume does not attach $disk again"
    no "$mark-disk still lies between $volume and $disk; it goes by itself once this node is Secondary and in sync"
  fi
  # shellcheck disable=SC2086 # a list
  left=$(
    our_loops
    never_silent dm_ask ls | grep -F "$token"
    for path in "$room" "$copy"* $hiding_rules "/run/systemd/system/$mark"-*; do
      [ ! -e "$path" ] && [ ! -L "$path" ] || say "$path"
    done
  )
  [ -z "$left" ] || no "still there: $left"
  if [ -s "$keep/name" ] && [ "$(dm_field suspended "$(cat "$keep/name")")" = Suspended ]; then no "$(cat "$keep/name") is suspended"; fi
  if [ -e "$keep/images" ]; then left=$(sh "$keep/ctr" snapshots list) || no "containerd does not answer"; fi
  case $left in *"$mark"*) no "a snapshot named $mark is still there" ;; esac
  if [ -e "$keep/fetched" ]; then left=$(sh "$keep/ctr" namespaces list --quiet) || no "containerd does not answer"; fi
  case $left in *"$mark"*) no "containerd still has the namespace $mark" ;; esac
  engine=$(cat "$keep/created" "$keep/pulled" 2>/dev/null | sed -n '1s/ .*//p')
  [ -z "$engine" ] || timeout $((20 * time_scale)) "$engine" ps -q >/dev/null || no "$engine does not answer"
  left=$(for_each_noted created container inspect; for_each_noted pulled image inspect)
  [ -z "$left" ] || no "$engine still has $left"
  say "the copy is gone, and $res has its disk as before"
}
