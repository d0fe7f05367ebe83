#!/bin/sh
# Has OpenCloud's pods store an upload before they answer.

. ../workloads.sh
. ./setting.sh

can_apply() { [ -z "${pods:-}" ] || can_change_workloads; }
in_place() { [ -z "${pods:-}" ] || has_setting; }
apply() { set_env OC_ASYNC_UPLOADS=false; }
undo() { [ -e "$setting_is_older" ] || set_env OC_ASYNC_UPLOADS-; }
