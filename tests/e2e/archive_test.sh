#!/usr/bin/env bash
# archive_test: the archives of `./quickstart --archive`, on systems with nothing but an SSH client.
# usage: archive_test PROGRAM [--lab NAME] CASE...
#   "bare_system SUITE", and after it: night  power_cut  arm64  night_memory;  or: with_systemd
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/fresh_system.sh"
archives=$(dirname "$program")/ernstfall-linux
if [ "$(id -u)" -ne 0 ] || [ ! -e "$archives-x86_64.tar.gz" ]; then
  say "skipped: needs root and the archives"
  exit 77
fi
bring_lab_up
look_max=400 nodes=$(sed 's/.* /root@/' "$work/addresses" | xargs)
service='--url https://cloud.lab.test/ --user einstein --password-file password'
unpacked=ernstfall/bin/ernstfall

at_exit() { kill "${system:-}" "${power_switch:-}" 2>/dev/null; }

says() { # PATTERN SHELL-TEXT: as the user of the bare system, in the lab's network
  "$program" lab exec --lab "$lab" -- nsenter --target "$system" --mount --root --wd \
    su - you -c "$2" >"$work/said" 2>&1
  grep -qE -- "$1" "$work/said" && return
  tail -n 30 "$work/said" >&3
  return 1
}

# The bare system cannot see the lab's machines, so its power command asks through a pipe.
start_power_switch() {
  local node action answer
  mkfifo "$home/switch"
  install /dev/stdin "$home/power" <<'END'
#!/bin/sh
mkfifo ~/answer-$$
echo "$1 $2 answer-$$" >~/switch
cat ~/answer-$$
END
  while read -r node action answer; do
    "$program" lab power --lab "$lab" "$node" "$action" 1<>"$home/$answer" </dev/null
  done <>"$home/switch" &
  power_switch=$!
}

bare_system() { # SUITE
  at_exit
  release=$1 root=$work/$1 home=$work/$1/home/you
  check "a bare Debian $1" enter_fresh_system "$root" openssh-client || exit 1
  cp "$archives-x86_64.tar.gz" "$files/password" "$home/"
  install -D -m 600 "$files/id" "$home/.ssh/id_ed25519"
  cp "$files/known_hosts" "$home/.ssh/"
  echo '10.77.0.13 cloud.lab.test' >>"$root/etc/hosts"
  start_power_switch
  inside chown -R you: /home/you

  check "the README's commands" says '4 nodes read' "tar -xf ernstfall-linux-x86_64.tar.gz
    $unpacked init $nodes --output first.yaml >/dev/null
    $unpacked check --cluster first.yaml"
  check "a lab says what it lacks" says 'apt install .*mmdebstrap' "$unpacked lab up"
  check "a certificate is not trusted without its CA" \
    says certificate "$unpacked init $nodes $service --output untrusted.yaml"
  # This is Fedora's place, which Debian's libraries would not know.
  install -D "$files/ca.pem" "$root/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"
  check "init" says 'errors: 0' "$unpacked init $nodes $service --output home.yaml --power ./power" ||
    exit 1
  check "with the system's names and CAs" test -z "$(grep -E '^ *(ca|resolve):' "$home/home.yaml")"
  # The lab has only just booted, and its user-mode kernels do not restart after a panic.
  echo 'guards: {settle_before_cut: 0s, rely_on_power_control: true}' >>"$home/home.yaml"
}

night() { check "a night" says '^(GOOD|AT RISK)' "$unpacked night --cluster home.yaml --yes"; }
power_cut() {
  check "a power cut" says '^VIOLATED' "$unpacked run kill-prod --cluster home.yaml --yes" &&
    check "finds the loss" json_has "$home/runs/latest/result.json" '.rpo.lost > 0' .why
}

# The sum covers the keeper and any ssh too, and counts shared pages once for each process.
night_memory() {
  local user night now_kib peak_kib=0
  user=$(stat -c %u "$home")
  sed -i 's/^nights: .*/nights: {faults: nightly, scenarios: [kill-prod, throttle-home-link]}/' \
    "$home/home.yaml"
  mkdir "$home/scenarios"
  cp "$top"/scenarios/{rehearsal,kill-prod,throttle-home-link}.yaml "$home/scenarios/"
  says '^VIOLATED +kill-prod' "$unpacked night --cluster home.yaml --yes" &
  night=$!
  while kill -0 $night 2>/dev/null; do
    now_kib=$(ps -u "$user" -o rss= | awk '{ sum += $1 } END { print sum + 0 }')
    [ "$now_kib" -le "$peak_kib" ] || peak_kib=$now_kib
    sleep 0.2
  done
  check "a night with faults" wait $night
  say "$(grep -- '^-- ' "$work/said" | paste -sd ' ')"
  check "needs $((peak_kib / 1024)) MiB, at most a tenth of 2 GB" \
    test "$peak_kib" -gt 0 -a "$peak_kib" -lt 195000
}

arm64() {
  local emulated='/arm/qemu -L /arm /arm/ernstfall/bin/ernstfall' run
  install -D "$(type -P qemu-aarch64-static qemu-aarch64 | head -n 1)" "$root/arm/qemu"
  install -D -t "$root/arm/lib" \
    "$top"/build-archive-aarch64/sysroot/lib/aarch64-linux-gnu/{ld-linux*,lib[cm].so.6}
  tar -C "$root/arm" -xf "$archives-aarch64.tar.gz"
  check "check on arm64" says 'errors: 0.*unknown: 0' "$emulated check --cluster home.yaml"
  for run in rehearsal kill-prod; do
    check "it recomputes $run" says 'same as the stored' "$emulated recheck runs/*-$run"
  done
}

unpack_on_dash() { "$program" lab ssh dash --lab "$lab" -- "mkdir -p $1 && tar -C $1 -xz"; }
with_systemd() {
  unpack_on_dash /opt <"$archives-x86_64.tar.gz"
  tar -C "$files" -cz id known_hosts ca.pem password | unpack_on_dash /etc/ernstfall
  plant dash "cp /opt/ernstfall/lib/systemd/system/* /etc/systemd/system/
    cd /etc/ernstfall
    /opt/$unpacked init $nodes $service --output home.yaml --ca ca.pem \
      --identity id --known-hosts known_hosts
    test -s home.yaml"
  check "its unit runs a night beside Prometheus" on_node dash \
    'systemctl start ernstfall-night@home && grep "Every scenario passed" /var/lib/ernstfall/home/*-night/night.md'
}

for case in "$@"; do $case; done
finish
