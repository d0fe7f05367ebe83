#!/usr/bin/env bash
# lab_tests_fail_test: every lab test fails, and says where its logs are, if the program does nothing but bring a lab up.
set -uo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/ernstfall" <<'END'
#!/bin/sh
case "$1 $2" in "lab up" | "lab down") ;; "lab status") echo '{"nodes": []}' ;; *) exit 69 ;; esac
END
chmod +x "$work/ernstfall"
sleep() { SECONDS=$((SECONDS + 1000)); } # every deadline passes at once
export -f sleep
export TMPDIR=$work XDG_CACHE_HOME=$work ERNSTFALL_K3S=$work/ernstfall ERNSTFALL_DRBD9=$work
status=0
for script in "$top"/tests/e2e/*_test.sh; do
  # These begin by making a whole system of their own.
  case ${script##*/} in fresh_system_* | libvirt_* | package_*) continue ;; esac
  timeout 120 "$script" "$work/ernstfall" >"$work/said" 2>&1
  ended=$?
  case $ended in 0 | 124) ;; 77) continue ;; *) grep -q 'its run folders and logs are in' "$work/said" && continue ;; esac
  echo "FAILED: ${script##*/} ends with $ended: $(tail -n 3 "$work/said")"
  status=1
done
exit $status
