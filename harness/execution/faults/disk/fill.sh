#!/bin/sh
# fill: one file takes the space of a file system.
. ./mount.sh
. ../../../foundation/node_scripts/kubelet.sh

# $1 mount; $2 hundredths of a percent that shall be used, or "leave"; $3 bytes that shall be left;
# $4 "spare": levels count from the kubelet's limit
# Levels are those of df: of the space that ordinary users may fill. What the file system reserves
# for root stays.
know_level() {
  remember_kubelet_settings
  limit=$(kubelet_limit_on "$mount" space $(($(stat -f -c '%b * %S' "$mount")))) spared=0
  # With a margin for what others write meanwhile.
  [ "$4" != spare ] || [ "$limit" = 0 ] || spared=$((limit + limit / 10 + 33554432))
  if [ "$2" = leave ]; then leave=$((spared + $3))
  else leave=$((spared + ($(space_used) + $(space_free) - spared) / 10000 * (10000 - $2))); fi
  file=$mount/.ernstfall-$token
  slack=$((leave / 50 + 1048576))
}

ready() {
  mount_ready
  know_level "$@"
  mount_writable
  need fallocate util-linux
  in_docker || need setpriv util-linux
  as_nobody true 2>/dev/null ||
    no "the fault is confirmed as the user nobody, which needs setpriv or chroot --userspec"
  free=$(space_free)
  [ "$free" -gt $((leave + slack)) ] ||
    no "$mount has $free bytes left already, and $leave shall be: nothing to fill, and it is left as it is"
  tell_kubelet_limit $((leave / 1048576)) $((limit / 1048576)) MiB
}

# Allocating costs nothing. Zeros cross DRBD's line ahead of users' writes, and use up a thin pool: 256 MiB at most.
may_write() { [ "$1" -gt 0 ] && [ $((written + $1)) -le 268435456 ]; }

# The lock is there before the disk is full: the undo takes it. Then in rounds, because a file
# system needs some of the space for its own book-keeping.
apply() {
  know_level "$@"
  begin
  true >>"$keep/lock"
  round=0 written=0
  while more=$(($(space_free) - leave)); [ "$more" -gt 0 ] && [ $round -lt 6 ]; do
    size=$(stat -c %s "$file" 2>/dev/null || echo 0)
    if { [ $round -gt 1 ] && may_write "$more"; } || ! fallocate -o "$size" -l "$more" "$file" 2>"$keep/why"; then
      more=$(($(space_free) - leave)) # fallocate may have failed half-way, beside another writer
      if may_write "$more"; then
        written=$((written + more))
        dd if=/dev/zero bs=1M count="$more" iflag=count_bytes oflag=append conv=notrunc,fsync of="$file" 2>"$keep/why"
      fi
    fi
    round=$((round + 1))
  done
  [ -e "$file" ] || no "nothing could be written: $(cat "$keep/why")"
  [ "$(space_free)" -le $((leave + slack)) ] || no "$(space_free) bytes are still free: $(cat "$keep/why")"
}

# The setpriv of BusyBox cannot change the user.
as_nobody() { if in_docker; then chroot --userspec=65534:65534 / "$@"; else setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; fi; }

# As somebody without root's privilege, who may not use what is reserved for root.
confirm() {
  know_level "$@"
  [ -e "$file" ] || no "$file is not there"
  free=$(space_free)
  [ "$free" -le $((leave + slack)) ] ||
    confirm_below_kubelet_limit "$free" "$limit" bytes ||
    no "$free bytes are free, more than $leave"
  if [ "$free" -ge 16777216 ]; then say "df: $free bytes available"; exit 0; fi
  why=$({ as_nobody dd if=/dev/zero bs=64k count=$((free / 65536 + 64)) conv=fsync \
    >"$file.probe"; } 2>&1)
  failed=$?
  rm -f "$file.probe"
  case $failed$why in
    0*) no "$((free + 4194304)) bytes could be written" ;;
    *'No space left'*) say "df: $free bytes available; a write beyond them: no space left on device" ;;
    *) no "a write fails, but otherwise: $why" ;;
  esac
}

undo() {
  mount_awaited
  rm -f "$mount/.ernstfall-$token" "$mount/.ernstfall-$token.probe"
  [ ! -e "$mount/.ernstfall-$token" ] || no "$mount/.ernstfall-$token cannot be removed"
}

undone() {
  mount_awaited
  for f in "$mount/.ernstfall-$token" "$mount/.ernstfall-$token.probe"; do
    [ ! -e "$f" ] || no "$f is still there"
  done
  say "$(space_free) bytes available"
}
