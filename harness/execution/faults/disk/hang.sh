#!/bin/sh
# hang: sees that a read of the device hangs.
. ./mapper.sh

# The reader cannot be killed while the device hangs, so nobody waits for it. It ends when the
# device goes on.
confirm() {
  find_name || no "$device is not there"
  "$dd" if="/dev/mapper/$name" of=/dev/null bs=4096 count=1 iflag=direct >/dev/null 2>&1 &
  reader=$!
  sleep 2
  state=$(awk '{print $3}' "/proc/$reader/stat" 2>/dev/null)
  kill -9 $reader 2>/dev/null
  [ "$state" = D ] || no "a read of $device does not hang"
  say "a read has been hanging for 2 s"
}
