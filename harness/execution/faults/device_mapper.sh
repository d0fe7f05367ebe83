#!/bin/sh
# device_mapper: dmsetup with a time limit, since a device may hang.
# shellcheck disable=SC2154 # time_scale comes from node.sh

dm() { timeout $((20 * time_scale)) dmsetup --noudevsync "$@"; }
# These print nothing for a device that is not there.
dm_ask() { must_unless 'not exist|not found|No such' dm "$@"; }
dm_field() { never_silent dm_ask info -c --noheadings -o "$1" "$2" | tr -d ' '; } # FIELD NAME
