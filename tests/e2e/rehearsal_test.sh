#!/usr/bin/env bash
# rehearsal_test PROGRAM [OPTIONS] CASE...: `ernstfall rehearse` on a lab: healthy, with planted defects, and interrupted.
# Each case is a function in rehearsal/, with its arguments. The options are those of lab_functions.sh.
set -uo pipefail
. "$(dirname "$0")/lab_functions.sh"
. "$(dirname "$0")/rehearsal_functions.sh"
. "$(dirname "$0")/rehearsal/defects.sh"
. "$(dirname "$0")/rehearsal/interruptions.sh"
. "$(dirname "$0")/rehearsal/storage.sh"

reset() {
  "$program" lab reset --lab "$lab" >"$work/reset.log" 2>&1 || { cat "$work/reset.log"; exit 1; }
  rm -f "$work"/10.* "$runs"/compared-*
}

first_on_the_processors # a starved lab has outages of its own
bring_lab_up
for one; do
  say "== $one"
  $one
done
finish
