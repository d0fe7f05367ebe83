#!/bin/sh
# boot_id: a container shares the host's boot id, so its own ends with the start time of its first process.
container_boot_id() {
  printf '%s%012x\n' "$(cut -c 1-24 /proc/sys/kernel/random/boot_id)" "$(sed 's/.*) //' /proc/1/stat | cut -d ' ' -f 20)"
}
