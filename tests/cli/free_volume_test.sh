#!/usr/bin/env bash
# free_volume_test: free-volume returns only when the files of the last container are on the disk. It runs in namespaces of its own.
set -uo pipefail
PATH=$PATH:/usr/sbin
if [ $$ != 1 ]; then
  [ "$(id -u)" = 0 ] && losetup --find >/dev/null && unshare --mount true || { echo 'skipped: it needs root and a loop device'; exit 77; }
  exec unshare --mount --pid --fork --kill-child --mount-proc "$0" "$@"
fi
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
# The volume's disk is a file in this file system, so freezing that holds its writes back as a slow line does.
line=$work/line
mkdir "$line" "$work/volume"
mkfs.ext4 -q "$work/outer" 32M >"$work/said" && mount -o loop "$work/outer" "$line" && mkfs.ext4 -q "$line/disk" 16M >"$work/said" &&
  device=$(losetup --find --show "$line/disk") || exit
trap 'fsfreeze --unfreeze "$line" 2>/dev/null; losetup --detach "$device"; umount -l "$line"; rm -rf "$work"' EXIT
trap 'exit 143' HUP INT TERM

runs_for() { ! timeout "$1" tail --pid "$2" -s 0.1 -f /dev/null; } # SECONDS PROCESS

# shellcheck disable=SC2016 # the inner shell's
unshare --mount sh -ec 'mount -o commit=600 "$0" "$1/volume"; echo unflushed >"$1/volume/file"; touch "$1/written"; exec sleep 600' "$device" "$work" &
container=$!
disown
await test -e "$work/written"
fsfreeze --freeze "$line"
sh "$top/remedies/free-volume" "$device" &
freeing=$!
await test ! -e /proc/$container/ns/mnt
runs_for 2 $freeing || wrong "it returns while the file system is still being written out"
fsfreeze --unfreeze "$line"
! runs_for 20 $freeing || wrong "it goes on waiting for a free device"
wait $freeing || wrong "it fails"
[ "$(debugfs -R 'cat /file' "$device" 2>"$work/said")" = unflushed ] || wrong "the container's file is not on the disk"
echo "1 passed, 0 failed"
