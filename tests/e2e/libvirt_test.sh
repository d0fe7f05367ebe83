#!/usr/bin/env bash
# libvirt_test: the lab's machines as domains of a real libvirt; then the same domains as somebody else's, whom the harness
# knows from a cluster file alone. The libvirt is started here, in a network and with folders of its own. Needs root.
# usage: libvirt_test PROGRAM
set -uo pipefail
if [ "${1:-}" != inside ]; then
  [ "$(id -u)" -eq 0 ] || { echo "libvirt_test: needs root, to start a libvirt of its own" >&2; exit 77; }
  # In there is no archive to fetch them from.
  here=$(cd "$(dirname "$0")/../.." && pwd)
  "$here/lab/images/ensure-image" >/dev/null && "$here/lab/kernels/ensure-kernel" vm >/dev/null || exit 1
  exec unshare --net --mount --pid --fork --kill-child --mount-proc "$0" inside "$@"
fi
shift
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"

result() { json_has "$2/result.json" "$1" '{class, rto, rpo, blocks}'; }

start_libvirt() {
  local folder
  ip link set lo up
  mount --make-rprivate /
  for folder in /etc/libvirt /run/libvirt /var/lib/libvirt /var/cache/libvirt /var/log/libvirt; do
    mkdir -p "$folder" "$work$folder"
    # The same folders with the same owners, and nothing in them.
    (cd "$folder" && find . -maxdepth 2 -type d -print0 | tar -c --null --no-recursion -T -) | tar -x -C "$work$folder"
    mount --bind "$work$folder" "$folder"
  done
  mkdir -p /var/lib/libvirt/dnsmasq # libvirt makes it for its first network that serves addresses, and wants it for every one
  # The daemon starts each machine in a session of its own, which takes no nice value over.
  mkdir -p /etc/libvirt/hooks
  cat >/etc/libvirt/hooks/qemu <<EOF
#!/bin/sh
[ "\$2" != started ] || echo $(nice) >"/proc/\$(cat "/run/libvirt/qemu/\$1.pid")/autogroup"
exit 0
EOF
  chmod 755 /etc/libvirt/hooks/qemu
  virtlogd -d -p "$work/virtlogd.pid" && libvirtd -d -p "$work/libvirtd.pid" && eventually 20 virsh -q list >/dev/null
}
export LIBVIRT_DEFAULT_URI=qemu:///system
domains() { virsh -q list --all --name | sort; }
definitions() { local name; for name in $(domains); do virsh dumpxml --inactive "$name"; virsh snapshot-list --name "$name"; done; }
same_definitions() { definitions | cmp - "$work/definitions"; }
nothing_left() { [ -z "$(domains)" ] && [ -z "$(virsh -q pool-list --all --name)" ] && [ -z "$(ls /var/lib/libvirt/images)" ] && ! virsh -q net-list --all --name | grep -q ernstfall; }

try_scenario() { # CLUSTER-ARGUMENTS...: the run's folder is in $run then
  local status=0
  rm -rf "$work/runs"
  "$program" run "$top/scenarios/kill-prod.yaml" "$@" --runs "$work/runs" >"$work/run.out" 2>"$work/run.log" || status=$?
  run=$(readlink -f "$work/runs/latest")
  cat "$work/run.out"
  [ $status -le 1 ] || { bad "kill-prod $*: exit $status"; cat "$work/run.log"; }
  check "an outage of at least the 45 s without power" result '.rto.lower_ms > 40000' "$run"
  check "blocks were acknowledged, and DRBD lost none of them" result '.blocks.acknowledged > 20 and .blocks.lost == 0' "$run"
  check "backup-like" result '.class == "backup-like"' "$run"
  check "every node is as it was" grep -q 'every node is as it was' "$work/run.log"
}

first_on_the_processors
start_libvirt || { bad "no libvirt"; exit 1; }
sed 's/^lab: .*/lab: vms\nmachines: libvirt/' "$top/tests/e2e/topologies/pair.yaml" >"$work/vms.yaml"
say "bringing the lab up"
"$program" lab up --lab "$lab" --topology "$work/vms.yaml" >"$work/up.log" 2>&1 || { bad "lab up"; cat "$work/up.log"; exit 1; }
cat "$work/up.log"
files=${XDG_CACHE_HOME:-$HOME/.cache}/ernstfall/labs/$lab
check "two domains run" test "$(virsh -q list --name | grep -c "^ernstfall-$lab-")" -eq 2
"$program" lab ssh mirror --lab "$lab" -- sh -c 'echo said on the console >/dev/ttyS0'
check "a console can be read" grep -q 'said on the console' <("$program" lab console mirror --lab "$lab")
try_scenario --lab "$lab"
# Memory and disks, on all machines together.
"$program" lab ssh prod --lab "$lab" -- touch /root/later
check "back to the snapshot" "$program" lab reset --lab "$lab"
check "nothing of later is there" "$program" lab ssh prod --lab "$lab" -- test ! -e /root/later

# Now they are their owner's. Of the lab the cluster file says nothing.
definitions >"$work/definitions"
try_scenario --cluster "$files/cluster-plain.yaml"
check "the owner's domains, with their snapshots, are defined as before" same_definitions

check "lab up --fresh: new disks under the old names" "$program" lab up --lab "$lab" --fresh
check "lab down --purge" "$program" lab down --lab "$lab" --purge
check "nothing is left at libvirt" nothing_left
finish
