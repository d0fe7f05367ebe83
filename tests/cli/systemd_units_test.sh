#!/usr/bin/env bash
# systemd_units_test: installs into an empty folder, and asks systemd what it thinks of the units there.
# usage: tests/cli/systemd_units_test.sh BUILD_FOLDER
set -euo pipefail
command -v systemd-analyze >/dev/null || { echo "skipped: there is no systemd-analyze"; exit 77; }
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
DESTDIR=$root cmake --install "$1" >"$root/install.log"
units=$root/usr/local/lib/systemd/system
[ -d "$units" ] || { find "$root"; echo "no units were installed"; exit 1; }

# The program is not where the unit says it is on this machine, but below $root.
program=$(sed -n 's/^ExecStart="\([^"]*\)".*/\1/p' "$units/ernstfall-night@.service")
[ -x "$root$program" ] || { echo "$program was not installed"; exit 1; }
verify() {  # FOLDER: what systemd says of the units in it
  mkdir -p "$root/verify"
  rm -f "$root/verify/"*
  cp "$1/"* "$root/verify/"
  sed -i "s|=\"$program\"|=\"$root$program\"|" "$root/verify/"*.service
  for unit in service timer; do mv "$root/verify/ernstfall-night@.$unit" "$root/verify/ernstfall-night@home.$unit"; done
  SYSTEMD_UNIT_PATH=$root/verify:/lib/systemd/system systemd-analyze verify --man=no "$root/verify/"* 2>&1 | grep -F ernstfall-night || true
}
said=$(verify "$units")
[ -z "$said" ] || { echo "$said"; exit 1; }
grep -qx 'Persistent=false' "$units/ernstfall-night@.timer" || { echo "a missed night would be made up for"; exit 1; }
grep -qx 'KillMode=process' "$units/ernstfall-night@.service" || { echo "the keeper would be killed with the night"; exit 1; }
# A folder that is not there ends the service before it begins, unless something stands in for it. package_test.sh tries it.
without_stand_in() { # UNIT: names of credentials that may be missing
  comm -23 <(sed -n 's/^LoadCredential=\([^:]*\):.*/\1/p' "$1" | sort) <(sed -n 's/^SetCredential=\([^:]*\):.*/\1/p' "$1" | sort)
}
missing=$(without_stand_in "$units/ernstfall-night@.service")
[ -z "$missing" ] || { echo "without its folder of secrets no night begins: $missing"; exit 1; }
# Postfix and Exim queue in their caller's view of the files, and Exim delivers by its setuid bit.
for path in /var/spool/postfix /var/spool/exim4 /var/log/exim4 /var/mail; do
  grep -qE "^ReadWritePaths=(.* )?-$path( |\$)" "$units/ernstfall-night@.service" ||
    { echo "no mail leaves while $path is read-only"; exit 1; }
done
if grep -E '^(NoNewPrivileges|CapabilityBoundingSet|PrivateUsers|DynamicUser|User)=' \
  "$units/ernstfall-night@.service"; then
  echo "that keeps a setuid sendmail from becoming root again"
  exit 1
fi

# A planted slip is found, or this test proves nothing.
cp -r "$units" "$root/broken"
sed -i 's/^OnCalendar=.*/OnCalendar=every night/' "$root/broken/ernstfall-night@.timer"
[ -n "$(verify "$root/broken")" ] || { echo "systemd-analyze finds nothing wrong with a broken timer"; exit 1; }
sed -i '/^SetCredential=/d' "$root/broken/ernstfall-night@.service"
[ -n "$(without_stand_in "$root/broken/ernstfall-night@.service")" ] || { echo "a missing stand-in is not seen"; exit 1; }
