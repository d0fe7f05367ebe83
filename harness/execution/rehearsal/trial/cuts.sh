#!/bin/sh
# cuts: two further ways for stop_service to end a version on the copy. Both leave the copy mounted
# anew. They begin with the type of its file system, and the options to mount it with.
# shellcheck source-path=SCRIPTDIR/..
. ./inventory.sh

# The copy's changes stay in memory, where a write is done too soon for a cut to catch it halfway.
write_delay_ms=25
busy_clients=3

# A file system that something still held would be mounted again as it is, without its recovery.
unmount_copy() {
  find_file_system
  umount "$(cat "$room/volume-place")" "$room/copy" || no "the copy cannot be unmounted"
  rmdir "$room/copy" || no "the copy is still mounted"
  tries=$((100 * time_scale))
  until [ "$(dm_field open "${volume##*/}")" = 0 ]; do
    tries=$((tries - 1))
    [ $tries -gt 0 ] || no "something holds on to the copy"
    sleep 0.1
  done
}
mount_again() { # TYPE OPTIONS
  (mount_copy "$1" plain '' '' "$2") || no "the copy does not mount again"
  mount --bind "$room/copy" "$(cat "$room/volume-place")" || no "the copy cannot be put in place"
}

move_to_slow_disk() { # TYPE OPTIONS
  modprobe -q dm-delay
  stop_units
  unmount_copy
  below=$(dm_number "${volume##*/}")
  say "0 $(must_say blockdev --getsz "$volume") delay $below 0 0 $below 0 $write_delay_ms" |
    create_hidden "$mark-slow" || no "this kernel has no dm-delay"
  mount_again "$1" "$2"
}

upload_busily() { # URL-PREFIX
  number=0
  while [ -e "$room/uploading" ]; do
    number=$((number + 1))
    inside curl -q --config "$room/curl" --max-time 5 --upload-file "$room/small-file" "$1$number"
    sleep 0.1
  done
} </dev/null >/dev/null 2>&1

# Both ext4 and XFS then drop what they have in memory, their journal too.
shut_down_file_system() {
  perl -e '
    my ($folder, $device) = @ARGV;
    my ($shut_down, $without_flush) = (0x8004587d, pack "L", 2);
    open(my $handle, "<", $folder) or die "$folder: $!\n";
    (stat $handle)[0] == (stat $device)[6] or die "$folder is not the copy\n";
    ioctl($handle, $shut_down, $without_flush) or die "$folder: $!\n"' "$room/copy" "$copy-slow"
}

cut_power() { # TYPE OPTIONS MILLISECONDS HOST FOLDER
  log_in "$4" 0
  head -c 4096 /dev/urandom >"$room/small-file"
  : >"$room/uploading"
  for client in $(seq $busy_clients); do upload_busily "$site$5$(cat "$room/round")$client-" & done
  sleep "${3}e-3"
  said=$(shut_down_file_system 2>&1)
  is_cut=$?
  # Those of try_upload may be lost now, which is not the question here.
  rm -f "$room/uploading" "$room"/upload-*
  [ $is_cut = 0 ] || no "the copy's file system cannot be cut off: $said"
  xargs systemctl kill --signal=KILL <"$room/units" 2>/dev/null # it fails for one that has ended
  stop_units
  wait
  unmount_copy
  mount_again "$1" "$2"
}
