#!/bin/sh
# device_mapper: dmsetup with a time limit, since a device may hang.
# shellcheck disable=SC2154 # time_scale comes from node.sh

dm() { timeout $((20 * time_scale)) dmsetup --noudevsync "$@"; }
dm_field() { dm info -c --noheadings -o "$1" "$2" 2>/dev/null | tr -d ' '; } # FIELD NAME
