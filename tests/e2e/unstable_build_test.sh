#!/usr/bin/env bash
# unstable_build_test: the source builds with the g++ and the libraries of Debian unstable.
# usage: unstable_build_test PROGRAM
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/fresh_system.sh"
[ "$(id -u)" -eq 0 ] || { say "skipped: needs root, to make a system in a folder"; exit 77; }
release=unstable root=$work/system

in_clone() { inside bash -lc "set -eo pipefail; cd /ernstfall; . .ci/setup.sh; $1"; } # SHELL-TEXT

check "a bare Debian unstable" enter_fresh_system "$root" ca-certificates || exit 1
git clone --quiet "file://$top" "$root/ernstfall"
check "it has the packages" in_clone 'install_packages build >apt.log 2>&1' || exit 1
say "$(inside g++ --version | head -n 1)"
check "the source builds without a warning" in_clone \
  'configure quick -DCMAKE_CXX_COMPILER=g++ -DERNSTFALL_WERROR=ON; build quick ernstfall' || exit 1
check "and the program reads its scenarios" in_clone 'build/ernstfall list scenarios | grep kill-prod'
finish
