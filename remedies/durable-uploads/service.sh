#!/bin/sh
# Has OpenCloud's pods store an upload before they answer.

. ../workloads.sh
. ./setting.sh
. ./scan.sh

need_no_scan_in_pods() { # sets listed
  listed=$(set_env --list)
  refuse_postprocessing "$(printf '%s\n' "$listed" | sed -n 's/^POSTPROCESSING_STEPS=//p')"
}

can_apply() {
  [ -n "${pods:-}" ] || return 0
  can_change_workloads
  need_no_scan_in_pods
}
in_place() { [ -z "${pods:-}" ] || has_setting; }
changes_live() { in_place; }
still_holds() {
  [ -n "${pods:-}" ] || return 0
  need_no_scan_in_pods
  printf '%s\n' "$listed" | grep -qx OC_ASYNC_UPLOADS=false ||
    die "the pods have lost OC_ASYNC_UPLOADS=false, so a power cut can break uploads;" \
      "set it in their source, or take the step again"
}

apply() {
  ! is_renewal || in_place || on_revert 'set_env OC_ASYNC_UPLOADS-'
  set_env OC_ASYNC_UPLOADS=false
}
undo() { [ -e "$setting_is_older" ] || set_env OC_ASYNC_UPLOADS-; }
