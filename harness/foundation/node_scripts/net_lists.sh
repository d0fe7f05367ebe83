#!/bin/sh
# net_lists: asks nft and tc. A node without the program or its part of the kernel has no rules,
# and the device of a pod may go at any time.
. ./checked.sh

nft_list() { # WORDS...
  command -v nft >/dev/null || return 0
  must_unless 'not supported|not permitted|initialization failed: Invalid argument' \
    ${sudo:-} nft "$@"
}

tc_show() { # WORDS...
  command -v tc >/dev/null || return 0
  must_unless 'not supported|Cannot find device' tc "$@"
}
