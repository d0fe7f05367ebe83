#!/bin/sh
# mapper: wraps the table of a device-mapper device while it is in use, and restores it.
. ./owners.sh
. ../direct_io.sh
. ../device_mapper.sh

# $1 device; $2 target, or "suspend"; $3 module; $4... of the fault
# Nothing here reads or syncs the device without a time limit: it may hang.
device=$1 target=$2 module=$3
field() { must_say dm_field "$1" "$name"; }
is_there() { [ -n "$(dm_field name "$name")" ]; }
find_name() { name=$(dm_field name "$device"); [ -n "$name" ]; }
# One block from a place that is not always the same, past every cache.
read_once() { # SECONDS
  sectors=$(cat "/sys/dev/block/$(field major):$(field minor)/size")
  timeout -s KILL "$1" "$dd" if="/dev/mapper/$name" of=/dev/null bs=4096 count=1 iflag=direct \
    skip=$(($(date +%s%N) / 1000 % (sectors / 8))) 2>&1
}
drbd_on_it() { # the resources of DRBD whose data is on the device
  drbd_disks | while read -r r d; do
    [ "$(stat -L -c %t:%T "$d" 2>/dev/null)" != "$(stat -L -c %t:%T "$device")" ] || echo "$r"
  done
}

# What the node itself cannot do without must not be on the device: then our undo could not either.
ready() {
  need dmsetup dmsetup
  need findmnt util-linux
  need lsblk util-linux
  need timeout coreutils
  [ -b "$device" ] || no "$device is not a block device"
  find_name || no "$device is not a device-mapper device: its table cannot be changed while it is in use"
  [ "$(field suspended)" = Active ] || no "$device is suspended already"
  [ "$(field tables_loaded)" != Both ] && [ "$(field tables_loaded)" != Inactive ] || no "$device has a second table loaded: somebody is changing it"
  strange=$(must_say dm table "$name" | awk '$3 != "linear" {print $3; exit}')
  [ -z "$strange" ] || no "$device has a table of kind \"$strange\": only linear ones can be wrapped"
  [ "$target" = suspend ] || dmsetup targets | grep -q "^$target " || modprobe -qn "$module" || no "this kernel has no $module"
  need_direct_read "$device"
  part=$(node_part_on "$(field major):$(field minor)")
  [ -z "$part" ] || no "$part of the node is on $device"
  for r in $(drbd_on_it); do
    [ "$(drbd_disk "$r")" = UpToDate ] || no "$device is the disk of DRBD's $r, and that is $(drbd_disk "$r") already"
  done
}

apply() {
  begin
  find_name || no "$device is not a device-mapper device"
  drbd_on_it >"$keep/drbd"
  dm table "$name" >"$keep/table.new" && [ -s "$keep/table.new" ] || no "the table of $name cannot be read"
  echo "$name" >"$keep/name"
  mv "$keep/table.new" "$keep/table"
  if [ "$target" = suspend ]; then
    dm suspend --noflush --nolockfs "$name" || no "dmsetup does not suspend $name"
  else
    [ -z "$module" ] || modprobe "$module" 2>/dev/null
    shift 3
    awk -v target="$target" -v args="$*" '{
      place = $4 " " $5; line = args; gsub("@", place, line); print $1, $2, target, line}' "$keep/table" >"$keep/wrapped"
    dm load "$name" "$keep/wrapped" || no "dmsetup does not take the table: $(head -n 1 "$keep/wrapped")"
    dm resume --noflush --nolockfs "$name" || no "dmsetup does not swap the tables of $name"
  fi
}

# LVM replaces our table when somebody extends or snapshots the volume meanwhile. Loading the old one then would shrink the
# volume, or bypass its snapshot.
is_wrapped() { # [--inactive]
  now=$(dm table "$@" "$name") || no "the table of $name cannot be read"
  [ -n "$now" ] || [ $# -gt 0 ] || no "$name has no table"
  say "$now" | awk -v target="$target" '$3 == target {ours = 1} END {exit !ours}'
}

undo() {
  [ -s "$keep/table" ] || exit 0
  name=$(cat "$keep/name")
  is_there || exit 0
  if is_wrapped || is_wrapped --inactive; then
    dm load "$name" "$keep/table" || no "dmsetup does not take the old table of $name"
  fi
  case $(field suspended)$(field tables_loaded) in
    Suspended*|*Both|*Inactive) dm resume --nolockfs "$name" || no "dmsetup does not resume $name" ;;
  esac
  drbd_attach
}

undone() {
  if [ ! -s "$keep/table" ]; then say "no change is noted that would have to be taken back"; exit 0; fi
  name=$(cat "$keep/name")
  if ! is_there; then say "$name is gone"; exit 0; fi
  [ "$(field suspended)" = Active ] || no "$name is suspended"
  ! is_wrapped || no "the table of $name is: $(dm table "$name" | head -n 1)"
  case $(field tables_loaded) in *Both*|*Inactive*) no "$name has a second table loaded" ;; esac
  drbd_attached
  why=$(read_once $((10 * time_scale))) || no "a block cannot be read from $name within $((10 * time_scale)) s: $(echo "$why" | tail -n 1)"
  whose="the table of before"
  [ "$now" = "$(cat "$keep/table")" ] || whose="a table that somebody else has loaded meanwhile"
  say "$name has $whose, and a block can be read"
}
