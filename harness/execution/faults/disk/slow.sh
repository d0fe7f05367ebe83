#!/bin/sh
# slow: times a read and a flush of the device.
. ./mapper.sh

# $5: milliseconds for a read, $7: for a write. For a write it looks at a flush, which is one to
# the device and changes nothing on it.
confirm() {
  find_name || no "$device is not there"
  seconds_of() { echo "$1" | sed -n 's/.* copied, \([0-9.e-]*\) s.*/\1/p'; }
  took() { # WHAT MILLISECONDS WHAT-DD-SAID
    s=$(seconds_of "$3")
    [ -n "$s" ] || no "$1 fails: $(echo "$3" | tail -n 1)"
    echo "$s $2" | awk '{exit !($1 * 1000 >= $2)}' || no "$1 took only $s s"
    seen="$seen${seen:+, }$1 took $s s"
  }
  seen=
  [ "$5" = 0 ] || took "a read" "$5" "$(read_once $((40 * time_scale)))"
  if [ "$7" != 0 ]; then
    [ "$(cat "/sys/dev/block/$(field major):$(field minor)/queue/write_cache")" = 'write back' ] || no "$device takes no flush: a write cannot be measured without writing"
    took "a flush" "$7" "$(timeout -s KILL $((40 * time_scale)) dd if=/dev/null conv=fsync 2>&1 1<"/dev/mapper/$name")"
  fi
  say "$seen"
}
