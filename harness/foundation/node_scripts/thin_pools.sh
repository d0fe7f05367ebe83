#!/bin/sh
# thin_pools: how full they are.
. ./sections.sh

# From the kernel. lvs would read every disk, the replicated one too, and wait with it when DRBD holds its writes back.
thin_pools() { $sudo dmsetup status --noflush --target thin-pool; }
tell_thin_pools() { ! grep -q device-mapper /proc/devices || tell thin-pools thin_pools; }
