# shellcheck shell=sh
# With OC_ASYNC_UPLOADS=false, OpenCloud answers when it has stored an upload, not before. Other services ignore the variable.

# This file exists if the pods had the setting before the flush proxy, whose rollback must then leave it.
setting_is_older=/var/lib/ernstfall-remedies/$remedy/setting-is-older

set_on_workload() { kube set env "$workload" "$setting"; }
set_env() {
  setting=$1
  [ -z "${pods:-}" ] || of_service_pods set_on_workload
}
has_setting() { set_env --list | grep -qx OC_ASYNC_UPLOADS=false; }
