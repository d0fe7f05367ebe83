#!/usr/bin/env bash
# both_sides_test: the benchmarks confirm a limit only by a failure that the shortage caused.
set -euo pipefail
. "$(dirname "$0")/checks.sh"

with_uploads() { # RETURN-CODE...: of the uploads in turn; further ones succeed
  TMPDIR=$work bash -c '
    . "$0/lab_functions.sh"
    . "$0/both_sides.sh"
    codes=("$@") next=0
    upload() { return "${codes[next++]:-0}"; }
    both_sides upload photo 5 4
    finish' "$top/tests/e2e" /bin/true "$@"
}
ends_with 0 with_uploads 0 0 0 0 0 10
ends_with 1 with_uploads 0 0 0 0 0 1 10
said 'not because of the shortage'
ends_with 1 with_uploads 0
said 'FAILED: the shortage breaks'
ends_with 1 with_uploads 0 10 10
said 'FAILED: curl stores'
ends_with 1 with_uploads 0 0 0 10 10
said 'FAILED: and one is stored again'
