#!/bin/sh
# thin_full: a thin volume of our own takes every free block of its pool.
# shellcheck disable=SC2046 # lists are split into words
. ./owners.sh
. ../direct_io.sh
. ../device_mapper.sh

# $1 a pool or a volume (vg0/pool, /dev/vg0/data), or a mount point; $2 bytes that may be written
# The kernel's line of a pool: start, length, thin-pool, transaction, used/all of metadata (4 KiB
# blocks), used/all of data, -, mode, discards, what happens when full, needs_check.
export LVM_SUPPRESS_FD_WARNINGS=1
lvm_says() { timeout $((60 * time_scale)) "$@" --noheadings --nosuffix --units b 2>/dev/null; }
lvm_why() { timeout $((60 * time_scale)) "$@" 2>&1 >/dev/null | tail -n 1 | sed 's/^ *//'; }
of_pool() { must lvm_says lvs -o "$1" "$vg/$pool" | tr -d ' []'; }
dm_name() { printf '%s-%s' "$(echo "$1" | sed 's/-/--/g')" "$(echo "$2" | sed 's/-/--/g')"; }
know_pool() { # VG/POOL
  vg=${1%%/*} pool=${1#*/} base=$(dm_name "${1%%/*}" "${1#*/}")
}
find_pool() { # of a pool, a volume in it, or a mount point
  what=$1
  case $1 in
    /dev/*) ;;
    /*) what=$(awk -v at="$1" '$2 == at {s = $1} END {print s}' /proc/mounts)
      [ -n "$what" ] || no "nothing is mounted on $1" ;;
  esac
  line=$(lvm_says lvs --separator ' ' -o vg_name,lv_name,segtype,pool_lv "$what") || no "$what is no volume of LVM: $(lvm_why lvs "$what")"
  set -- $(echo "$line" | head -n 1 | tr -d '[]')
  case $3 in
    thin-pool) know_pool "$1/$2" ;;
    thin) know_pool "$1/$4" ;;
    *) no "$what is a $3 volume, not a thin pool or in one" ;;
  esac
}
mapped() { # the name under which the kernel has the pool: with thin volumes in it, LVM adds a layer
  for n in "$base-tpool" "$base"; do
    [ -z "$(dm_ask status --target thin-pool "$n")" ] || { echo "$n"; return 0; }
  done
  return 1
}
pool_line() { n=$(mapped) && must_say dm status --target thin-pool "$n"; }
data_free() { pool_line | awk 'split($6, b, "/") == 2 {printf "%.0f", b[2] - b[1]}'; }
data_all() { pool_line | awk 'split($6, b, "/") == 2 {printf "%.0f", b[2]}'; }
block_bytes() { must_say dm table "$(mapped)" | awk '$3 == "thin-pool" {printf "%.0f", $6 * 512}'; }
pool_mode() { pool_line | awk '{print (NF < 8 ? tolower($4) : $8)}'; }
drbd_in_it() { # the resources of DRBD whose data is in the pool
  drbd_disks | while read -r r d; do
    # lvs ends with 5 for a disk that is none of its volumes.
    in_pool=$(never_silent lvm_says lvs --separator / -o vg_name,pool_lv "$d" </dev/null) ||
      [ $? = 5 ] || note_failure 1 "lvs $d"
    [ "$(say "$in_pool" | tr -d ' []')" != "$vg/$pool" ] || echo "$r"
  done | sort -u
}
marked() { # the volume groups that have a volume of this fault
  list=$(lvm_says lvs -o vg_name -S "lv_name=$mark") || no "lvs cannot be asked: $(lvm_why lvs)"
  echo "$list" | tr -d ' '
}

ready() {
  for t in lvs lvcreate lvremove vgs lvmconfig; do need $t lvm2; done
  need dmsetup dmsetup
  need findmnt util-linux
  need lsblk util-linux
  need blkdiscard util-linux
  find_pool "$1"
  mapped >/dev/null || no "the thin pool $vg/$pool is not active"
  [ "$(mapped)" = "$base-tpool" ] || no "no volume in the thin pool $vg/$pool is active: nobody would notice"
  [ "$(pool_mode)" = rw ] || no "the thin pool $vg/$pool is $(pool_mode) already"
  case $(pool_line) in *needs_check*) no "the thin pool $vg/$pool needs a repair" ;; esac
  old=$(must lvm_says lvs -o lv_name -S "vg_name=$vg && lv_name=~^ernstfall-" | tr -d ' ')
  [ -z "$old" ] || no "a volume of an earlier fault is in $vg: ernstfall heal removes it"
  on=$(must_say dm info -c --noheadings -o major,minor --separator : "$(mapped)" | tr -d ' ')
  part=$(node_part_on "$on")
  [ -z "$part" ] || no "$part of the node is in the thin pool $vg/$pool: our undo could not work either"
  for r in $(drbd_in_it); do
    [ "$(drbd_disk "$r")" = UpToDate ] || no "the disk of DRBD's $r is in $vg/$pool, and it is $(drbd_disk "$r") already"
    # Every resource in the pool may lose its disk, not only the one under test.
    drbdsetup events2 --now "$r" | grep -q peer-disk:UpToDate || no "the only good copy of DRBD's $r is in $vg/$pool"
  done
  free=$(data_free) bytes=$(block_bytes)
  [ "$free" -gt 0 ] || no "the thin pool $vg/$pool is full already"
  [ "$((free * bytes))" -le "$2" ] || no "$((free * bytes)) bytes are free in $vg/$pool, more than $2: filling them would take long (max)"
  room=$(pool_line | awk 'split($5, b, "/") == 2 {printf "%.0f", b[2] - b[1]}')
  [ "$room" -gt $((free / 64 + 128)) ] || no "the metadata of $vg/$pool has $room blocks left, and filling the pool may take $((free / 64 + 128)): full, it would need a repair"
  profile=$(of_pool lv_profile)
  at=$(timeout $((20 * time_scale)) lvmconfig --type full ${profile:+--metadataprofile "$profile"} activation/thin_pool_autoextend_threshold 2>/dev/null | sed 's/.*=//')
  spare=$(lvm_says vgs -o vg_free "$vg" | tr -d ' ')
  case $at/$spare in /*|*/|*[!0-9/]*) no "whether LVM extends $vg/$pool by itself cannot be found out" ;; esac
  if [ "$at" -lt 100 ] && [ "$spare" -gt 0 ] && [ "$(of_pool seg_monitor)" = monitored ]; then
    no "LVM extends $vg/$pool by itself from $at % on (thin_pool_autoextend_threshold; $spare bytes are free in $vg): it would not stay full"
  fi
  case $(pool_line) in
    *queue_if_no_space*)
      [ "$(cat /sys/module/dm_thin_pool/parameters/no_space_timeout 2>/dev/null)" != 0 ] ||
        no "whoever writes to a full pool waits for ever here (no_space_timeout is 0): the undo might wait with them" ;;
  esac
}

# What is unused of the volume's size serves the confirmation.
apply() {
  find_pool "$1"
  all=$(data_all) bytes=$(block_bytes)
  [ "${all:-0}" -gt 0 ] && [ "${bytes:-0}" -gt 0 ] || no "the thin pool $vg/$pool cannot be asked"
  echo "$all" >"$keep/all"
  drbd_in_it >"$keep/drbd"
  echo "$vg/$pool" >"$keep/pool.new"
  mv "$keep/pool.new" "$keep/pool"
  begin
  timeout $((120 * time_scale)) lvcreate --yes --type thin --thinpool "$pool" --name "$mark" --virtualsize "$(((all + 2) * bytes))b" \
    --wipesignatures n --setactivationskip n --addtag ernstfall "$vg" >/dev/null 2>"$keep/why" ||
    no "lvcreate makes no volume in $vg/$pool: $(tail -n 1 "$keep/why")"
  place=0 round=0
  while more=$(data_free); [ "${more:-0}" -gt 0 ] && [ $round -lt 4 ]; do
    timeout -s KILL $((540 * time_scale)) "$dd" if=/dev/zero of="/dev/mapper/$(dm_name "$vg" "$mark")" bs="$bytes" seek=$place count="$more" oflag=direct conv=notrunc 2>"$keep/why"
    place=$((place + more)) round=$((round + 1))
  done
  [ "$(data_free)" = 0 ] || no "$(data_free) blocks of $vg/$pool are still free: $(tail -n 1 "$keep/why")"
}

# LVM and the kernel are asked apart. A write is tried where it fails at once: where writers wait,
# nobody could end ours.
confirm() {
  [ -s "$keep/pool" ] || no "no pool was filled"
  know_pool "$(cat "$keep/pool")"
  all=$(data_all)
  [ "$all" = "$(cat "$keep/all")" ] || no "$vg/$pool has $all blocks now, not $(cat "$keep/all"): somebody, or LVM by itself, extended it"
  [ "$(data_free)" = 0 ] || no "$(data_free) of $all blocks of $vg/$pool are free"
  percent=$(of_pool data_percent)
  echo "$percent" | awk '{exit !($1 >= 100)}' || no "lvs: $percent % of $vg/$pool are used"
  case $(pool_line) in
    *error_if_no_space*)
      why=$(timeout -s KILL $((30 * time_scale)) "$dd" if=/dev/zero of="/dev/mapper/$(dm_name "$vg" "$mark")" bs="$(block_bytes)" seek="$all" count=1 oflag=direct conv=notrunc 2>&1) &&
        no "a block more could be written"
      case $why in
        *'No space left'*|*'Input/output error'*) what=$(echo "$why" | head -n 1 | sed 's/.*: //') ;;
        *) no "a write fails, but otherwise: $why" ;;
      esac ;;
    *) what="writers wait" ;;
  esac
  say "lvs: $percent % used; $all of $all blocks are taken, pool $(pool_mode); a new block: $what"
}

# A discard gives the blocks back at once, to those as well who wait for one and would keep the
# volume busy.
undo() {
  vgs=$(marked) || exit 1
  for v in $vgs; do
    timeout $((120 * time_scale)) blkdiscard "/dev/mapper/$(dm_name "$v" "$mark")" 2>/dev/null
    timeout $((120 * time_scale)) lvremove --yes --force "$v/$mark" >/dev/null 2>&1 || no "$v/$mark cannot be removed: $(lvm_why lvremove --yes --force "$v/$mark")"
  done
  [ -s "$keep/pool" ] || exit 0
  know_pool "$(cat "$keep/pool")"
  held() { n=$(mapped) && [ "$(must_say dm_field suspended "$n")" = Suspended ]; }
  # For moments that is LVM at work; longer, one that was interrupted.
  i=0
  while held && [ $i -lt $((10 * time_scale)) ]; do sleep 1; i=$((i + 1)); done
  if held; then must timeout $((20 * time_scale)) dmsetup resume "$(mapped)"; fi
  drbd_attach
}

# At boot the volume group may not be there yet: what is not seen then is not gone.
undone() {
  vgs=$(marked) || exit 1
  [ -z "$vgs" ] || no "the volume $mark is still in" $vgs
  if [ ! -s "$keep/pool" ]; then say "there is no volume of the fault"; exit 0; fi
  know_pool "$(cat "$keep/pool")"
  percent=$(of_pool data_percent)
  [ -n "$percent" ] && mapped >/dev/null || no "the thin pool $vg/$pool is not there: what the fault left in it cannot be seen"
  case $(pool_line) in *needs_check*) no "the thin pool $vg/$pool needs a repair: lvconvert --repair" ;; esac
  if [ "$(data_free)" != 0 ] && [ "$(pool_mode)" != rw ]; then no "the thin pool $vg/$pool is $(pool_mode), with $(data_free) blocks free"; fi
  [ "$(dm_field suspended "$(mapped)")" = Active ] || no "the thin pool $vg/$pool is suspended"
  drbd_attached
  say "$percent % of $vg/$pool are used, and it takes writes"
}
