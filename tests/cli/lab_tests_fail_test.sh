#!/usr/bin/env bash
# lab_tests_fail_test: every lab test fails, and says where its logs are, if the program does nothing but bring a lab up.
set -uo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/ernstfall" <<'END'
#!/bin/sh
case "$1 $2" in "lab up" | "lab down") ;; "lab status") echo '{"nodes": []}' ;; *) touch "$TMPDIR/refused"; exit 69 ;; esac
END
chmod +x "$work/ernstfall"
grep -m 1 '^net' "$top/tests/e2e/faults.tsv" >"$work/faults.tsv"
sleep() { SECONDS=$((SECONDS + 1000)); } # every deadline passes at once
export -f sleep
export TMPDIR=$work XDG_CACHE_HOME=$work ERNSTFALL_K3S=$work/ernstfall ERNSTFALL_DRBD9=$work
status=0
keeps_logs() { grep -q 'its run folders and logs are in' "$work/said"; }
wrong() { echo "FAILED: $1: $(tail -n 3 "$work/said")"; status=1; }
for script in "$top"/tests/e2e/*_test.sh; do
  case ${script##*/} in
    # These begin by making a whole system of their own.
    fresh_system_* | libvirt_* | no_servers_* | package_* | unstable_build_*) continue ;;
    rehearsal_*) set -- healthy ;;
    trial_*) set -- units loses_files ;;
    containers_*) set -- with_compose ;;
    advice_*) set -- "seeds 1 1" ;;
    k3d_*) set -- the_lab ;;
    *) set -- ;;
  esac
  rm -f "$work/refused"
  timeout 120 "$script" "$work/ernstfall" --faults "$work/faults.tsv" "$@" >"$work/said" 2>&1
  ended=$?
  case $ended in 77) continue ;; 0 | 124) false ;; *) keeps_logs ;; esac || wrong "${script##*/} ends with $ended"
  [ -e "$work/refused" ] && ! grep -E 'syntax error|command not found' "$work/said" || wrong "${script##*/} fails by itself"
done
for mishap in 'kill $$' 'check one true; misspelt_case; finish'; do
  bash -c ". \"\$0\"; $mishap" "$top/tests/e2e/lab_functions.sh" "$work/ernstfall" >"$work/said" 2>&1
  keeps_logs || wrong "no failure with logs after: $mishap"
done
# An interrupt ends the reader of a test's output as well.
bash -c '. "$0"; at_exit() { say ending; touch "$TMPDIR/cleaned-up"; }; exec 3> >(:); wait $!; say unread; kill $$' \
  "$top/tests/e2e/lab_functions.sh" "$work/ernstfall" >"$work/said" 2>&1
[ -e "$work/cleaned-up" ] || wrong "no clean-up once its output is closed"
exit $status
