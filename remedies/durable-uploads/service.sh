#!/bin/sh
# OpenCloud then answers when it has stored an upload, not before. Other services ignore the variable.

. ../workloads.sh

set_on_workload() { kube set env "$workload" "$setting"; }
set_env() {
  setting=$1
  [ -z "${pods:-}" ] || with_workload "$(list_workloads | head -n 1)" set_on_workload
}

can_apply() { [ -z "${pods:-}" ] || can_change_workloads; }
in_place() { [ -z "${pods:-}" ] || set_env --list | grep -qx OC_ASYNC_UPLOADS=false; }
apply() { set_env OC_ASYNC_UPLOADS=false; }
undo() { set_env OC_ASYNC_UPLOADS-; }
