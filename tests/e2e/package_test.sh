#!/usr/bin/env bash
# package_test: the Debian package as a stranger has it: installed by apt in a fresh system, its lab and the first scenario run by
# an ordinary user, its units on a systemd, upgraded while a night is in progress, removed. Skipped where there is no root, or no
# package: ./quickstart --deb makes one.
# usage: package_test PROGRAM
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$(dirname "${BASH_SOURCE[0]}")/fresh_system.sh"
package=$(find "$(dirname "$program")" -maxdepth 1 -name 'ernstfall_*.deb' | sort | tail -n 1)
[ "$(id -u)" -eq 0 ] && [ -n "$package" ] || { say "skipped: as root, with a package (./quickstart --deb)"; exit 77; }
root=$work/system
labs=/home/you/.cache/ernstfall/labs/homelab

took() { # TEXT COMMAND...: a check that says how long it took
  local text=$1 began=$SECONDS
  shift
  if "$@"; then good "$text, in $((SECONDS - began)) s"; else bad "$text"; fi
}
install_it() { inside sh -c 'cd /home/you && apt-get install -y -qq "$@" ./ernstfall_*.deb' sh "$@" >"$work/apt.log" 2>&1 || { tail -n 20 "$work/apt.log" >&3; return 1; }; }
files_of_system() { (cd "$root" && find etc usr var -path var/lib/dpkg -prune -o -path var/log -prune -o -path var/cache -prune -o -print) | sort; }
enabled() { find "$root/etc/systemd" -name 'ernstfall*' | grep -q .; }
left() { comm -13 "$work/before" <(files_of_system) | grep -vE '^var/lib/(apt|systemd)|^etc/ld.so.cache'; }

# What is printed as the way out is one command, and it is one.
names_all_that_is_missing() {
  local command
  inside dpkg --remove --force-depends patchelf cpio busybox-static >"$work/dpkg.log" 2>&1 || return 1
  ! as_user 'ernstfall lab up' >"$work/missing.log" 2>&1 || return 1
  command=$(sed -n 's/.*; first: sudo \(apt install .*\)/\1/p' "$work/missing.log")
  say "$(cat "$work/missing.log")"
  [ "$(wc -w <<<"$command")" -eq 5 ] && inside sh -c "$command -y" >"$work/apt.log" 2>&1
}
is_hardened() { # PROGRAM
  local sign
  readelf --wide --dynamic --dyn-syms --program-headers "$1" >"$work/elf"
  for sign in 'Flags:.* PIE' GNU_RELRO BIND_NOW __stack_chk_fail '__[a-z]*_chk@'; do
    grep -q "$sign" "$work/elf" || { say "it lacks $sign"; return 1; }
  done
}
# The file that `init` writes says where its keys are explained.
names_a_page_that_is_there() {
  as_user "ernstfall lab exec -- ernstfall init --identity $labs/id --known-hosts $labs/known_hosts root@10.77.0.11 root@10.77.0.12" >"$work/init.log" 2>&1
  [ $? -le 1 ] || { cat "$work/init.log" >&3; return 1; }
  page=$(sed -n 's/^# All keys: \([^,]*\),.*/\1/p' "$root/home/you/cluster.yaml")
  [[ $page == /usr/share/doc/ernstfall/* ]] && inside test -s "$page" || { cat "$work/init.log" >&3; return 1; }
}
# On a node, which has a systemd. What the unit starts there says what it was given. Unit and runs stay there: a night must not
# take them for leftovers of a fault.
try_the_unit() {
  inside cat /lib/systemd/system/ernstfall-night@.service | as_user 'ernstfall lab ssh load tee /etc/systemd/system/ernstfall-night@.service' >/dev/null
  as_user 'ernstfall lab ssh load -- sh -es' >"$work/unit.log" 2>&1 <<'END'
printf '#!/bin/sh\n[ "$1" = night ] || exit 0\necho "as $HOME:" $(cat /etc/ernstfall/home/ssh-key /run/credentials/ernstfall-night@home.service/secret_ssh-key)\n' >/usr/bin/ernstfall
chmod +x /usr/bin/ernstfall
install -d -m 700 /etc/ernstfall/home
echo new >/etc/ernstfall/home/ssh-key
echo 'cluster: home' >/etc/ernstfall/home.yaml
systemctl daemon-reload
systemctl start ernstfall-night@home
install -d -m 700 /etc/ernstfall/secrets/home
echo old >/etc/ernstfall/secrets/home/ssh-key
systemctl start ernstfall-night@home
journalctl --output cat --unit ernstfall-night@home
END
}

say "$(basename "$package"), on a fresh $(. /etc/os-release && echo "$VERSION_CODENAME")"
took "a fresh system is made" enter_fresh_system "$root" man-db 2>"$work/system.log" || cat "$work/system.log" >&3
cp "$package" "$root/home/you/"
inside apt-get update -qq
took "apt installs it" install_it
# What came with it stays when it goes: none of its leftovers.
comm -23 <(files_of_system) <(inside dpkg -L ernstfall | grep ernstfall | cut -c2- | sort) >"$work/before"
check "no unit is enabled" test -z "$(enabled && echo enabled)"
check "the program has the package's version" as_user '[ "$(ernstfall --version)" = "ernstfall $(dpkg-query -W ernstfall | cut -f 2 | grep -oE "^[0-9.]+")" ]'
check "it is hardened" is_hardened "$root/usr/bin/ernstfall"
check "it brings its scenarios" grep -q '^/usr/share/ernstfall/scenarios/kill-prod.yaml' <(as_user 'ernstfall list scenarios')
check "and manual pages" as_user 'man -w ernstfall ernstfall-run ernstfall-lab'

check "what the lab lacks is named in one command" names_all_that_is_missing
bring_kernels
took "an ordinary user brings the lab up" as_user 'ernstfall lab up' 2>"$work/up.log" || cat "$work/up.log" >&3
took "and runs the first scenario" first_scenario /usr/share/ernstfall/scenarios/kill-prod.yaml
check "a file that it writes names a page that is there" names_a_page_that_is_there
check "its unit starts on a systemd" try_the_unit
check "without a folder of secrets" grep -qx 'as /root: new' "$work/unit.log"
check "and with one" grep -qx 'as /root: new old' "$work/unit.log" || cat "$work/unit.log" >&3

# The owner's files, as docs/how-to/nightly.md says, and a night with the owner's own scenarios.
mkdir -p "$root/etc/ernstfall/home/scenarios" "$root/var/lib/ernstfall/home"
cp "$root$labs"/{id,known_hosts,ca.pem,password} "$root/etc/ernstfall/home/"
cp "$top"/tests/e2e/nights/*.yaml "$root/etc/ernstfall/home/scenarios/"
sed "s|\"$labs/|\"home/|g; /^    power:/,/^      status:/d" "$root$labs/cluster-plain.yaml" >"$root/etc/ernstfall/home.yaml"
inside chown -R you: /etc/ernstfall/home /var/lib/ernstfall
as_user 'ernstfall lab exec -- ernstfall night --cluster /etc/ernstfall/home.yaml --runs /var/lib/ernstfall/home --yes' >"$work/night.out" 2>"$work/night.log" &
night=$!
eventually 300 grep -q '  hold  ' "$work/night.log"
check "it is upgraded while a fault holds" install_it --reinstall
wait $night
say "$(grep -- '^-- ' "$work/night.log" | paste -sd' ')"
check "the night went on to its end" test "$(jq '.runs | length' "$root"/var/lib/ernstfall/home/*-night/night.json)" -eq 3
check "and nothing of it is broken" test "$(jq -r '.outcome' "$root"/var/lib/ernstfall/home/*-night/night.json)" = violated

check "the lab goes" as_user 'ernstfall lab down --purge'
check "it is removed" inside apt-get remove -y -qq ernstfall
check "the owner's files and the runs stay" test -s "$root/etc/ernstfall/home.yaml" -a -d "$root/var/lib/ernstfall/home"
check "and purged" inside apt-get purge -y -qq ernstfall
left >"$work/left"
besides=$(grep -v '^etc/ernstfall' "$work/left")
check "nothing is left but what the owner wrote" test -z "$besides"
[ -z "$besides" ] || head <<<"$besides" >&3

finish
