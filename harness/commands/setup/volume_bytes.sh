#!/bin/sh
# volume_bytes: prints the size of the disk below the DRBD resource $0.
blockdev --getsize64 "$(drbdadm sh-ll-dev "$0" | head -n 1)"
