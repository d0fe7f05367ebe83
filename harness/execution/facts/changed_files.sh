#!/bin/sh
# changed_files: the newest files on the volume $1 that have changed since the time $2.
. ../../foundation/node_scripts/sections.sh

newest() {
  mountpoint -q "$1" || return 1
  timeout 4 find "$1" -xdev -type f -newerct "@$2" -printf '%C@ %P\n' |
    sort -rn | head -n 5 | cut -d ' ' -f 2-
}

tell changed newest "$1" "$2"
whole
