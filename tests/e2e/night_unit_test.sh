#!/usr/bin/env bash
# night_unit_test: the shipped systemd unit on a lab node. Whatever keeps a nightly run from testing
# must fail the unit, and send one message that names the cause.
# usage: night_unit_test PROGRAM [--lab NAME]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"

unit=ernstfall-night@home
config=/etc/ernstfall
state=/var/lib/ernstfall/home
phone=/var/cache/ernstfall/phone
look_max=400

at_dash() { "$program" lab ssh dash --lab "$lab" -- "$1"; }

install_on_dash() {
  local root=$work/root library
  at_dash 'ls /usr/lib/x86_64-linux-gnu' </dev/null >"$work/libraries" || return
  DESTDIR=$root cmake --install "$(dirname "$program")" --strip >/dev/null || return
  mkdir -p "$root/usr/local/lib" "$root$config/secrets/home"
  # The node has the same Debian, but not every library.
  for library in $(ldd "$program" | awk '$3 ~ /^\// {print $3}'); do
    grep -qxF "${library##*/}" "$work/libraries" || cp -L "$library" "$root/usr/local/lib/"
  done
  cp -p "$files"/{id,known_hosts,ca.pem,password} "$root$config/"
  (umask 077 && echo made-up >"$root$config/secrets/home/token")
  install /dev/stdin "$root$config/tell" <<END
#!/bin/sh
{ echo "TITLE \$1"; cat; } >>$phone
END
  # The second recipient needs the unit's credentials, as a real one does.
  cat >"$root$config/notify.yaml" <<END
notify:
  - {kind: command, command: [./tell, "{title}"]}
  - {kind: url, method: GET, url: "http://127.0.0.1:9090/-/healthy?{secret}",
     secret: {file: /run/credentials/$unit.service/secret_token}}
END
  tar -C "$root" -cz usr/local etc/ernstfall | at_dash 'tar -C / -xz --no-overwrite-dir && ldconfig'
  plant dash "cd $config
    ernstfall init $(sed 's/.* /root@/' "$work/addresses" | xargs) --output home.yaml \
      --url https://cloud.lab.test/ --user einstein --password-file password --ca ca.pem \
      --identity id --known-hosts known_hosts
    cat notify.yaml >>home.yaml
    cp -a $config /root/good
    systemctl daemon-reload"
}

begin() { plant dash "rm -f $phone; systemctl start --no-block $unit"; }
has_ended() { on_node dash "! systemctl list-jobs | grep -q $unit"; }
end() {
  eventually 400 has_ended
  eventually 200 not_seen dash "systemctl show $unit -p ActiveState | grep -q ing$"
  at_dash "cat $phone 2>/dev/null" </dev/null >"$work/told"
  sed 's/^/      /' "$work/told" >&3
}
night() {
  begin
  end
}
mend() { plant dash "cp -a /root/good/. $config/"; }

told_once() { # TITLE CAUSE
  [ "$(grep -c ^TITLE "$work/told")" -eq 1 ] &&
    grep -q "^TITLE .*$1" "$work/told" &&
    grep -q "$2" "$work/told" &&
    grep -q '^To do: ' "$work/told" &&
    ! grep -qi unhealthy "$work/told"
}
expect() { # WHAT TITLE CAUSE
  check "$1: one message, with the cause" told_once "$2" "$3"
  check "$1: the unit has failed" on_node dash "systemctl is-failed $unit"
}
untested_after() { # WHAT CAUSE SHELL-TEXT
  plant dash "cd $config; $3"
  night
  expect "$1" 'nothing was tested' "$2"
}
is_in_a_run() { on_node dash "journalctl -o cat _SYSTEMD_INVOCATION_ID=\$(systemctl show $unit \
  --value -p InvocationID) | grep -q -- '-- check'"; }
killed_by() { # TITLE CAUSE OPTIONS
  begin
  eventually 120 is_in_a_run
  plant dash "systemctl kill $3 $unit"
  end
  expect "systemctl kill $3" "$1" "$2"
}

bring_lab_up
check "Ernstfall is installed on dash" install_on_dash || exit 1

night
check "the first night tells of its warnings" told_once 'users are served; warning' 'scenario passed'
check "and its unit has not failed" not_seen dash "systemctl is-failed $unit"

untested_after "a password file of mode 644" 'mode 0600' 'chmod 644 password'
mend
closed=$(date -u -d '+6 hours' +%H)
untested_after "a closed window" 'window was closed' \
  "echo 'guards: {windows: [\"$closed:00-$closed:30\"]}' >>home.yaml"
mend
untested_after "a refused SSH key" 'locked out' "rm id; ssh-keygen -q -t ed25519 -N '' -f id; rm id.pub"
untested_after "the same, the next night" 'locked out' true
mend
untested_after "a wrong test password" 'password' 'echo wrong >password'
mend
untested_after "a missing cluster file" 'home.yaml' 'rm home.yaml'
mend
untested_after "a full disk" 'No space left' \
  "mount -t tmpfs -o size=64k none $state; ! cat /dev/zero >$state/ballast"
plant dash "umount $state"

killed_by 'nightly run died' 'systemd says: signal, KILL' '--signal KILL'
killed_by 'nightly run died' 'killed or has crashed' '--signal SEGV --kill-who main'
killed_by 'nothing was tested' 'came from systemd' '--signal TERM --kill-who main'

plant prod 'systemctl stop apache2.service'
night
expect "a stopped service" 'users are cut off' 'ernstfall check'
plant prod 'systemctl start apache2.service'
night
check "the end of the outage is told" grep -q '^TITLE .*: users are served' "$work/told"
check "every recipient was reached" not_seen dash "journalctl -u $unit | grep 'could not notify'"
night
check "a good night is silent" test ! -s "$work/told"

finish
