#!/usr/bin/env bash
# lab_host_test: ./quickstart refuses a machine that cannot run the lab, before it installs or compiles anything.
set -euo pipefail
. "$(dirname "$0")/checks.sh"
(cd "$top" && cp -r --parents quickstart .ci lab/check-host "$work")
mkdir "$work/bin"
PATH=$work/bin:$PATH
for program in apt-get sudo cmake; do stand_in $program "touch '$work/went-on'; exit 1"; done

stand_in uname 'echo aarch64'
stand_in unshare true
ends_with 69 "$work/quickstart"
said 'need an x86-64 processor, and this machine has aarch64'
said 'quickstart --deb'
did_not_say namespace

stand_in uname 'echo x86_64'
stand_in unshare 'echo "Operation not permitted" >&2; exit 1'
stand_in id 'echo 1000'
ends_with 69 "$work/quickstart"
said 'Operation not permitted.*sudo sysctl kernel'
did_not_say processor

stand_in id 'echo 0'
ends_with 69 "$work/quickstart"
said 'a container needs'
[ ! -e "$work/went-on" ] || wrong "it began to install or build"
