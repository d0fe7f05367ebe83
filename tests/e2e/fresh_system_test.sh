#!/usr/bin/env bash
# fresh_system_test: ./quickstart and ./quickstart --deb in a fresh Debian, as an ordinary user who may use sudo: from a clone
# of this checkout to a report, and to a package that does the same. The image of the lab is lent.
# usage: fresh_system_test PROGRAM [--release NAME]      trixie
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$(dirname "${BASH_SOURCE[0]}")/fresh_system.sh"
[ "$(id -u)" -eq 0 ] || { say "skipped: wants root, to make a system in a folder"; exit 77; }
release=trixie
[ "${1:-}" != --release ] || release=$2
root=$work/system

enter_fresh_system "$root" sudo git ca-certificates >"$work/system.log" 2>&1 || { cat "$work/system.log" >&3; exit 1; }
echo 'you ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/you"
git clone --quiet "file://$top" "$root/home/you/ernstfall"
inside chown -R you: /home/you
bring_image

timed() { # TEXT COMMAND: as the user types it in the clone
  local began=$SECONDS status=0
  as_user "cd ernstfall && $2" >"$work/said" 2>&1 || status=$?
  check "$1" test $status -eq 0
  [ $status -eq 0 ] || tail -n 40 "$work/said" >&3
  say "$2: $((SECONDS - began)) s on a fresh $release"
}
timed "./quickstart ends well" ./quickstart
sed -n '/loses power/,/^Why/p' "$work/said" >&3
check "there is a report" test -s "$root/home/you/ernstfall/runs/latest/report.html"
check "and in it a node lost its power" grep -q 'node.power-off' "$root/home/you/ernstfall/runs/latest/result.json"
check "with the verdict that the README shows" json_has "$root/home/you/ernstfall/runs/latest/result.json" \
  '.verdict == "violated" and .class == "backup-like"' '{verdict, class, why}'
timed "./quickstart --deb ends well" "./quickstart --deb"
check "there is a package" test -n "$(find "$root/home/you/ernstfall/build" -maxdepth 1 -name 'ernstfall_*.deb')"
as_user 'ernstfall/build/ernstfall lab down --purge' >"$work/down.log" 2>&1
timed "the package installs" "sudo apt-get install -y ./build/ernstfall_*.deb"
timed "an ordinary user brings the lab up with it" "cd /tmp && ernstfall lab up"
check "and comes to a verdict and a report" first_scenario kill-prod
as_user 'ernstfall lab down --purge' >"$work/down.log" 2>&1

finish
