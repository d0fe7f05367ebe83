#!/bin/sh
# changed_files: the newest files on the volume $1 that have changed since the time $2.
. ../../foundation/node_scripts/sections.sh

newest() {
  mountpoint -q "$1" || return 1
  must_unless 'No such file' search_briefly "$@" | sort -rn | head -n 5 | cut -d ' ' -f 2-
}
# On a large volume, the newest of those that are found in time will do.
search_briefly() {
  timeout 4 find "$1" -xdev -type f -newerct "@$2" -printf '%C@ %P\n' || [ $? = 124 ]
}

tell changed newest "$1" "$2"
whole
