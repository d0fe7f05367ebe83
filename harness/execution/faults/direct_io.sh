#!/bin/sh
# direct_io: a dd that can read a device past every cache. That of uutils cannot, and Ubuntu has GNU's beside it as gnudd.
# shellcheck disable=SC2154 # time_scale is of node.sh
dd=$(command -v gnudd || echo dd)

need_direct_read() { # DEVICE
  why=$(timeout -s KILL $((10 * time_scale)) "$dd" if="$1" of=/dev/null bs=4096 count=1 iflag=direct 2>&1) ||
    no "dd cannot read $1 past the cache ($(say "$why" | head -n 1)); if it is that of uutils, install gnu-coreutils"
}
