#!/usr/bin/env bash
# tiers_test: which tests a tier chooses, and how it resumes; with the real ctest on a small project.
set -euo pipefail
. "$(dirname "$0")/checks.sh"
unset ERNSTFALL_SINCE ERNSTFALL_EXTRA_MINUTES
export GIT_CONFIG_GLOBAL=/dev/null WORK=$work
mkdir -p "$work/tree/code"
cd "$work/tree"
cat >CMakeLists.txt <<END
cmake_minimum_required(VERSION 3.25)
project(small NONE)
enable_testing()
include("$top/tests/tiers/tiers.cmake")
ernstfall_test(one fast 1 COMMAND act one)
ernstfall_test(two default 1 COMMAND act two)
ernstfall_test(three release 60 LOAD lab COMMAND act three COVERS code/a)
ernstfall_test(four all 6000 LOAD lab COMMAND act four COVERS code/)
ernstfall_test(five benchmarks 1 COMMAND act five COVERS code/)
ernstfall_test(built all 1 COMMAND act built COVERS code/ BUILD 4000 act build)
set_tests_properties(three PROPERTIES DEPENDS "one;two")
END
cat >act <<'END'
#!/bin/bash
echo "$1" >>"$WORK/ran"
[ ! -e "$WORK/$1" ] || . "$WORK/$1"
END
chmod +x act
touch code/a.cpp code/b.cpp
echo build >.gitignore
commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -qm test; }
git init -q && commit
echo 'ernstfall_test(six release 1 COMMAND act six)' >>CMakeLists.txt
ends_with 1 cmake -G Ninja -B build
said 'six needs COVERS'
git checkout -q CMakeLists.txt
ends_with 0 cmake -G Ninja -B build

chooses() { # TIER NAMES
  "$top/tests/tiers/choose" build/tests.tsv "$1" >"$work/chosen" 2>"$work/said"
  [ "$(cut -f 1 "$work/chosen" | xargs)" = "$2" ] || wrong "$1 chose: $(cut -f 1 "$work/chosen" | xargs)"
}
chooses fast one
chooses all "one two three four built"
chooses benchmarks five
export ERNSTFALL_SINCE=HEAD
chooses default "one two"
echo changed >code/b.cpp
chooses default "one two"
said 'do not fit.*: built four$'
touch code/a_new.cpp
chooses default "one two three"
ERNSTFALL_EXTRA_MINUTES=90 chooses default "one two three built four"
ERNSTFALL_SINCE=unknown ends_with 128 "$top/tests/tiers/choose" build/tests.tsv default
chooses release "one two three"

runner=("$top/tests/tiers/run" build "$work/chosen")
behave() { echo "$2" >"$work/$1"; } # TEST SHELL-TEXT
runs() { # NAMES EXIT-CODE ARGUMENT...
  : >"$work/ran"
  ends_with "$2" "${runner[@]}" "${@:3}"
  [ "$(sort "$work/ran" | xargs)" = "$1" ] || wrong "it ran: $(xargs <"$work/ran")"
}

# An interrupted test may clean up, and has no result.
behave one 'echo "[  SKIPPED ] Suite.Case (0 ms)"'
behave two 'echo "1/3 Test #2: two ... Passed 0.1 sec"; echo the reason; exit 1'
behave three 'trap "sleep 0.5; touch $WORK/cleaned-up" EXIT; touch "$WORK/begun"; sleep 100 & wait'
"${runner[@]}" --resume >"$work/first" 2>&1 &
timeout 60 sh -c 'until [ -e "$WORK/begun" ] && [ "$(grep -c "^[12]/3 Test" "$WORK/first")" = 3 ]; do sleep 0.1; done'
ends_with 69 "${runner[@]}" --resume
kill $!
ends_with 143 wait $!
ends_with 0 cat "$work/first" "$work/cleaned-up"
said '^the reason'
said '^FAILED: two'
said '^NOT RUN: three'

commit
behave two true
behave three 'echo "no DRBD 9"; exit 77'
runs "three two" 1 --resume
said '^skipped: three \(no DRBD 9\)'
said 'add --allow-skip three'
runs three 0 --resume three
said '^failed earlier: two'
said '^skipped within one: Suite.Case'
said '^2 passed, 0 failed, 1 skipped'
runs "one three two" 0

behave three true
runs three 0 --resume
runs "" 0 --resume
said '^skipped earlier: three'
said '^3 passed'

# Results belong to one state of the source, even if it changes during a test.
chmod +x code/a.cpp
behave three 'kill -SEGV $$'
runs "one three two" 1 --resume
said '^FAILED: three'
did_not_say earlier
behave three 'echo again >>code/a.cpp'
runs three 1 --resume
said 'three does not count'

# After a mend, a longer test is repeated only if it has not passed, or covers the change.
behave three true
export ERNSTFALL_AFTER_MEND=yes
runs "one three two" 0 --resume
echo mended >>code/b.cpp
runs "one two" 0 --resume
said '^failed earlier: three'
said '^3 passed'
runs "" 0 --resume
rm code/a_new.cpp
runs "one three two" 0 --resume
echo '# mended' >>act
runs "one three two" 0 --resume

# A test that needs a further program waits for its build, and fails with it.
grep '^built' build/tests.tsv >"$work/chosen"
behave build 'exit 1'
runs build 1
said '^FAILED: built'
behave build 'sleep 1; touch "$WORK/program"'
behave built 'test -e "$WORK/program"'
runs "build built" 0
said '^1 passed, 0 failed'
