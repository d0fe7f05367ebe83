#!/bin/sh
# freeze: no write to a file system ends, as while DRBD has suspended its I/O. Reads go on.
. ./mount.sh
. ./owners.sh

# $1 mount
ready() {
  mount_ready
  mount_writable
  need fsfreeze util-linux
  part=$(node_part_on "$(must_say mountpoint -d "$mount")")
  [ -z "$part" ] || no "$part of the node itself is on that file system: nothing could undo the fault"
}

apply() {
  begin
  true >"$keep/frozen"
  why=$(timeout $((60 * time_scale)) fsfreeze --freeze "$mount" 2>&1) && return
  # Frozen by somebody else, such as a backup: not ours to thaw.
  case $why in *'resource busy'*) rm "$keep/frozen" ;; esac
  no "$mount cannot be frozen: $why"
}

# Makes a file, and says how the writer is after TENTHS of a second at most: "D" waits in the kernel, nothing: it has ended.
# It cannot be killed while it waits, so nobody waits for it. It ends when the file system goes on.
new_file() { # TENTHS
  (true >"$mount/.ernstfall-$token.probe") >/dev/null 2>&1 &
  i=0
  while state=$(awk '{print $3}' "/proc/$!/stat" 2>/dev/null) && [ "${state:-Z}" != Z ] && [ $i -lt "$1" ]; do
    i=$((i + 1)); sleep 0.1
  done
  [ "$state" = Z ] || echo "$state"
}

confirm() {
  [ "$(new_file 10)" = D ] || no "a new file in $mount does not wait"
  say "a new file in $mount has been waiting for 1 s"
}

# One that is not frozen says so, and that is fine. Mounted elsewhere or not at all: it was thawed before.
undo() {
  [ -e "$keep/frozen" ] || exit 0
  [ -n "$(line_of_mount)" ] || exit 0
  why=$(timeout $((60 * time_scale)) fsfreeze --unfreeze "$mount" 2>&1) || case $why in
    *'Invalid argument'*) ;;
    *) no "$mount cannot be thawed: $why" ;;
  esac
  i=0 # what waited for it ends now, our own writer too
  until [ -e "$mount/.ernstfall-$token.probe" ] || [ $i -ge $((10 * time_scale)) ]; do i=$((i + 1)); sleep 0.1; done
  rm -f "$mount/.ernstfall-$token.probe"
}

undone() {
  if [ -z "$(line_of_mount)" ]; then say "$mount is not mounted any more"; exit 0; fi
  [ -z "$(new_file $((50 * time_scale)))" ] || no "a new file in $mount still waits"
  [ -e "$mount/.ernstfall-$token.probe" ] || no "a file cannot be made in $mount"
  rm -f "$mount/.ernstfall-$token.probe"
  say "a new file can be made in $mount"
}
