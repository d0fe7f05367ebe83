#!/usr/bin/env bash
# lab_kernel_test: which kernel the lab takes when the newest one does not work, or the archive's index has expired. The
# archive is a fake apt-get, and a kernel a program that says whether it works.
set -uo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/ernstfall-kernels.XXXXXX")
trap 'rm -rf "$work"' EXIT
failed=0
check() { # TEXT COMMAND...
  local text=$1
  shift
  if "$@"; then echo "ok: $text"; else echo "FAILED: $text"; sed 's/^/    /' "$work/out" "$work/err"; failed=$((failed + 1)); fi
}
says() { if [ -n "$1" ]; then grep -qF -- "$1" "$work/err"; else ! grep -v 'fetched in' "$work/err"; fi; }
prints() { [ "$(cat "$work/out")" = "$1" ] && [ "$(cat "$1/complete")" = "$1" ]; }

mkdir -p "$work"/{bin,sid,testing,bookworm,lab}
cat >"$work/bin/apt-get" <<EOF
#!/bin/bash
for word in "\$@"; do
  case \$word in
    Dir::Etc::sourcelist=*) suite=\$(awk '{print \$4}' "\${word#*=}") ;;
    update) echo "\$suite" >>"$work/asked"; if [ -e "$work/\$suite/expired" ]; then echo "E: Release file for http://x/InRelease is expired (invalid since 3d)." >&2; exit 100; fi ;;
    download) cp "$work/\$suite"/*.deb . ;;
  esac
done
EOF
chmod +x "$work/bin/apt-get"
# How the kernel is made is a part of its name: a comment more makes the lab want a new one.
cp -r "$top/lab/kernels" "$top/lab/debian-archive" "$work/lab/"

offer() { # SUITE VERSION works|dies|drbd9
  local package=$work/package
  rm -rf "$package" "${work:?}/$1"/*
  mkdir -p "$package"/{DEBIAN,usr/bin,lib64,"usr/lib/uml/modules/$2"}
  case $3 in
    works) echo 'int main() { puts("the kernel works"); }' ;;
    dies) echo 'int main() { puts("Kernel panic"); return 1; }' ;;
    drbd9) echo 'int main() { puts("version: 9.3.3"); }' ;;
  esac |
    gcc -include stdio.h -x c -o "$package/usr/bin/linux.uml" -
  cp -L /lib64/ld-linux-x86-64.so.2 /lib/x86_64-linux-gnu/libc.so.6 "$package/lib64/"
  printf 'Package: user-mode-linux\nVersion: %s\nArchitecture: amd64\nMaintainer: test\nDescription: test\n' "$2" >"$package/DEBIAN/control"
  dpkg-deb --build "$package" "$work/$1/kernel.deb" >/dev/null
}
ask() {
  : >"$work/asked"
  PATH=$work/bin:$PATH:/usr/sbin:/sbin XDG_CACHE_HOME=$work/cache "$work/lab/kernels/ensure-kernel" uml >"$work/out" 2>"$work/err"
}
another_day() { touch -d '2 days ago' "$work"/cache/ernstfall/kernels/*.instead; }

offer sid 9.1 works
ask
first=$(cat "$work/out")
check "the newest is taken, without a word" eval 'prints "$first" && [[ $first = *-9.1 ]] && says ""'
ask
check "and kept: the archive is not asked again" eval 'prints "$first" && [ ! -s "$work/asked" ]'

echo '# changed' >>"$work/lab/kernels/make-initrd"
offer sid 9.2 dies
ask
check "one that does not boot: the last that worked" prints "$first"
check "and says so" says "the newest kernel of Debian sid, 9.2, does not work here: the lab takes the last one that worked, 9.1"
ask
check "the same day it says so again, and asks nobody" eval 'prints "$first" && says "the last one that worked" && [ ! -s "$work/asked" ]'

another_day
touch "$work/sid/expired"
ask
check "an expired index: the last that worked" prints "$first"
check "and says so" says "the index of Debian sid has expired: the lab takes the last one that worked, 9.1"

another_day
offer sid 9.3 works
ask
check "a newer one that works is taken the next day" eval 'prints "$(cat "$work/out")" && [[ $(cat "$work/out") = *-9.3 ]] && says ""'
check "and the one before is still there, for the labs that have it" test -s "$first/linux"

rm -rf "$work/cache"
offer sid 9.4 dies
offer bookworm 6.1 works
ask
check "without an earlier one: that of the stable release" eval '[[ $(cat "$work/out") = *-6.1 ]] && says "takes 6.1 of Debian'\''s release 12"'
check "with a warning that it is slow" says "WARNING: this lab is about five times slower"
another_day
ask
check "which stays when that is the last one that worked" eval 'says "the last one that worked, 6.1" && says WARNING'

another_day
offer sid 9.5 drbd9
offer testing 9.0 works
ask
check "a fast one of testing comes before a slow one" eval '[[ $(cat "$work/out") = *-9.0 ]] && ! says WARNING'
check "and DRBD 9 is named as the reason" says "9.5, has DRBD 9, and this lab needs DRBD 8: the lab takes 9.0 of Debian testing"

rm -rf "$work/cache"
offer sid 9.4 dies
offer testing 9.0 dies
offer bookworm 6.1 dies
check "none works: an error that says why" eval '! ask && [ ! -s "$work/out" ] && says "9.4, does not work here; the whole log:"'

[ $failed -eq 0 ]
