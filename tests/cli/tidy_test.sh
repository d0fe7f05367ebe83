#!/usr/bin/env bash
# tidy_test: .ci/tidy finds planted defects in a small tree, and picks the right files with and without git history.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
work=$(realpath "$(mktemp -d)")
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/tree/{harness,probes,reports,lab,build/{embedded,Unity}}
cp --parents .ci/tidy .clang-tidy tests/.clang-tidy cmake/warnings.txt "$work/tree"
cd "$work/tree"
unset ERNSTFALL_SINCE
export GIT_CONFIG_GLOBAL=/dev/null GIT_CEILING_DIRECTORIES=$work

commit() { git add -A && git -c user.name=test -c user.email=test@example.org commit -qm test; }
expect() { # "FILE:LINE ..." ARGUMENT...
  local status=0 found
  .ci/tidy "${@:2}" >"$work/out" 2>&1 || status=$?
  [ $status -ne 77 ] || exit 77
  found=$(sed -nE 's/^(\.\/)?([^:]+:[0-9]+):[0-9]+: error:.*/\2/p' "$work/out" | sort -u | xargs)
  [ "$found" = "$1" ] && [ $status -eq $((${#1} > 0)) ] && return
  echo "FAILED: expected \"$1\", found \"$found\", exit code $status"
  cat "$work/out"
  exit 1
}

echo "\"file\": \"$PWD/build/Unity/row.cxx\"" >build/compile_commands.json
printf '#include "%s"\n' "$PWD"/harness/{a,b}.cpp >build/Unity/row.cxx
echo '#include "harness/outer.h"' >harness/a.cpp
echo '#include "harness/inner.h"' >harness/outer.h
touch harness/inner.h
echo 'int* old = 0;' >lab/old.cpp
expect lab/old.cpp:1 # without git
git init -q
commit
echo 'project(ernstfall VERSION 1.0.0)' >CMakeLists.txt
commit
expect ""
expect lab/old.cpp:1 --all
git mv lab/old.cpp probes/old.cpp
expect ""
git mv probes/old.cpp lab/old.cpp
echo '#include "harness/inner.h"' >>lab/old.cpp
expect lab/old.cpp:1
git checkout -q lab/old.cpp

echo 'int* in_header = 0;' >harness/inner.h
printf 'namespace n { int f(); }\nusing n::f;\n' >harness/b.cpp # only ever reported in a main file
commit
echo 'double half(int n) { return 1.0 * (n / 2); }' >tests/new_test.cpp
expect "harness/b.cpp:2 harness/inner.h:1 tests/new_test.cpp:1"
expect tests/new_test.cpp:1 --since HEAD
expect harness/b.cpp:2 harness/b.cpp
ERNSTFALL_SINCE=HEAD expect tests/new_test.cpp:1
expect "" --gcc
echo 'int narrow(long n) { return n; }' >>tests/new_test.cpp
expect tests/new_test.cpp:2 --gcc

git clone -q --depth 1 "file://$PWD" ../shallow
cd ../shallow
mkdir probes reports build/embedded
expect "harness/b.cpp:2 harness/inner.h:1 lab/old.cpp:1"
