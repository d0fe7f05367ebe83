# shellcheck shell=bash
# checks: what the tests of our scripts share: a folder `work`, the top folder `top`, and assertions on a command's output.
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

wrong() { echo "FAILED: line ${BASH_LINENO[-2]}: $*"; sed 's/^/    /' "$work/said"; exit 1; }
ends_with() { # EXIT-CODE COMMAND...
  local status=0
  "${@:2}" >"$work/said" 2>&1 || status=$?
  [ $status -eq "$1" ] || wrong "exit code $status, expected $1"
}
said() { grep -qE -- "$1" "$work/said" || wrong "it did not say: $1"; }
did_not_say() { ! grep -qE -- "$1" "$work/said" || wrong "it said: $1"; }
await() { for _ in $(seq 600); do "$@" >"$work/said" 2>&1 && return; sleep 0.1; done; wrong "waited in vain for: $*"; }
stand_in() { printf '#!/bin/sh\n%s\n' "$2" >"$work/bin/$1" && chmod +x "$work/bin/$1"; } # PROGRAM SHELL-TEXT
