#!/usr/bin/env bash
# no_servers_test: in a fresh Debian, installing the tests' servers neither enables nor starts them.
# usage: no_servers_test PROGRAM [--release NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$(dirname "${BASH_SOURCE[0]}")/fresh_system.sh"
[ "$(id -u)" -eq 0 ] || { say "skipped: wants root, to make a system in a folder"; exit 77; }
[ "${1:-}" != --release ] || release=$2
root=$work/system

enter_fresh_system "$root" sudo >"$work/system.log" 2>&1 || { cat "$work/system.log" >&3; exit 1; }
echo 'you ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/you"
cp -r "$top/.ci" "$root/home/you/"
printf '%s\n' '# servers' openssh-server prometheus openipmi >"$root/home/you/packages.txt"
# Debian asks this program before it starts a service. It notes the request, and refuses.
printf '#!/bin/sh\necho "$@" >>/run/starts\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod +x "$root/usr/sbin/policy-rc.d"

enabled() { find "$root"/etc/{systemd/system,rc?.d} -type l ! -name 'K*' | sort; }
quietly() { "$@" >>"$work/apt.log" 2>&1; }
enabled >"$work/before"

check "they are installed" quietly as_user '. .ci/setup.sh && install_packages servers && test -x /usr/sbin/sshd && promtool --version'
check "none is enabled" diff "$work/before" <(enabled)
check "none was to be started" test ! -e "$root/run/starts"
check "their packages are upgraded" quietly inside apt-get install -y --reinstall openssh-server prometheus openipmi
check "and still none is enabled" diff "$work/before" <(enabled)

rm -f "$root/run/starts"
quietly inside apt-get install -y --no-install-recommends cron
check "plain apt enables a server, and this test sees it" grep -q cron <(enabled)
check "and starts it" grep -q cron "$root/run/starts"
finish
