#!/usr/bin/env bash
# offline_build_test: plain cmake builds the program without a network and without the test libraries.
# usage: offline_build_test PROGRAM
set -euo pipefail
. "$(dirname "$0")/checks.sh"
uplot=$(ls "$(dirname "$(readlink -f "$1")")"/reports/uplot/uplot-*.tgz)
offline() { npm_config_cache=$work/npm unshare --map-current-user --net "$@"; }
offline true || { echo "skipped: needs a network namespace"; exit 77; }
configure() { offline cmake -S "$top" -B "$work/build" "$@"; }
build_and_report() {
  ends_with 0 offline cmake --build "$work/build" --parallel "$(nproc)"
  ends_with 0 "$work/build/ernstfall" report "$work/runs/kill-prod" --format html
}
for archive in "$top"/tests/golden/samples/*.tar.xz; do tar -xJf "$archive" -C "$work" runs; done

# The build type only saves time; the package is the optimised build.
ends_with 0 configure -DCMAKE_BUILD_TYPE=Quick -DCMAKE_DISABLE_FIND_PACKAGE_{GTest,rapidcheck}=ON
said 'ERNSTFALL_UPLOT=FILE'
ends_with 1 grep -e -Werror "$work/build/compile_commands.json"
build_and_report
said 'built without uPlot'
said 'id="timeline"'

ends_with 1 configure -DERNSTFALL_UPLOT="$top/LICENSE"
said 'This is not uPlot'

ends_with 0 configure -DERNSTFALL_UPLOT="$uplot"
build_and_report
said 'var uPlot='
did_not_say 'built without uPlot'
