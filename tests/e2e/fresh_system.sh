# fresh_system: a Debian in a folder, with a user in it who is not root. Sourced after lab_functions.sh, which ends what is left.
# $release says which; else it is this machine's.
#   enter_fresh_system FOLDER PACKAGE...   then `inside COMMAND...` as root, and `as_user TEXT` as who types it in a login shell
# A chroot would not do: Linux makes no user namespaces in one, and an ordinary user's lab is in one.

inside() {
  nsenter --mount="/proc/$system/ns/mnt" --root="/proc/$system/root" --wd="/proc/$system/root" \
    env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"
}
as_user() { inside su - you -c "$1"; }

enter_fresh_system() {
  local root=$1
  shift
  release=${release:-$(. /etc/os-release && echo "$VERSION_CODENAME")}
  local suites=("$release")
  [ "$release" = unstable ] || suites+=("$release-updates" "$release-security")
  "$top/lab/debian-archive" "${suites[@]}" >"$work/sources.list"
  "$top/lab/debian-archive" --settings >"$work/apt.conf"
  mmdebstrap --quiet --variant=apt --aptopt="$work/apt.conf" --include="$(printf 'mount,passwd,%s' "$(IFS=,; echo "$*")")" "$release" "$root" \
    "$work/sources.list" || return 1
  # Whom this machine trusts, for registries that it reaches through a proxy of its own.
  cp -L /etc/ssl/certs/ca-certificates.crt "$root/etc/trusted-here.pem"
  echo 'export NODE_EXTRA_CA_CERTS=/etc/trusted-here.pem' >"$root/etc/profile.d/trusted-here.sh"
  # The devices that every machine gives its users; a container may have fewer.
  unshare --mount --propagation private bash -ec '
    mount --bind "$1" "$1"
    cd "$1"
    mount -t proc proc proc
    mount --rbind /sys sys
    mount -t tmpfs -o mode=755 dev dev
    while read -r name numbers; do mkdir -p "dev/$(dirname "$name")"; mknod -m 666 "dev/$name" c $numbers; done <<END
null 1 3
zero 1 5
full 1 7
random 1 8
urandom 1 9
tty 5 0
net/tun 10 200
END
    mkdir dev/shm dev/pts
    mount -t tmpfs -o mode=1777 shm dev/shm
    mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
    ln -s pts/ptmx dev/ptmx
    ln -s /proc/self/fd dev/fd
    pivot_root . mnt
    umount -l mnt
    touch /run/entered
    exec sleep infinity' bash "$root" &
  system=$!
  eventually 20 test -e "$root/run/entered" || return 1
  # Two such systems see each other's processes, and their labs have the same path. `lab down` ends only its user's.
  inside useradd --uid $((2000 + $$ % 50000)) --create-home --shell /bin/bash you
}

first_scenario() { # SCENARIO
  local status=0
  as_user "ernstfall run $1" >"$work/run.out" 2>"$work/run.log" || status=$?
  # This lab has no failover, so the right verdict is "violated". A dirty or inconclusive run writes a report too.
  [ $status -eq 1 ] && [ -s "$root/home/you/runs/latest/report.html" ] || { tail -n 20 "$work/run.log" "$work/run.out" >&3; return 1; }
}

# Its mounts go with it, and so does every program that was started in it.
at_exit() {
  [ -n "${system:-}" ] || return 0
  as_user 'PATH=$PATH:ernstfall/build ernstfall lab down --purge' >/dev/null 2>&1
  kill "$system"
}

# The kernel of the lab comes from a suite that moves, and some days has none. One that this machine has is taken along.
bring_kernels() {
  local kernel there=/home/you/.cache/ernstfall/kernels
  for kernel in "${XDG_CACHE_HOME:-$HOME/.cache}"/ernstfall/kernels/uml-*/; do
    kernel=${kernel%/}
    [ "$(cat "$kernel/complete" 2>/dev/null)" = "$kernel" ] || continue
    inside mkdir -p "$there"
    tar -C "$(dirname "$kernel")" -c "$(basename "$kernel")" | inside tar -C "$there" -x
    kernel=$there/$(basename "$kernel")
    inside patchelf --set-interpreter "$kernel/lib/ld-linux-x86-64.so.2" --set-rpath "$kernel/lib" "$kernel/linux"
    inside sh -c 'echo "$1" >"$1/complete"' sh "$kernel"
  done
  inside chown -R you: /home/you
}

# Nor does every test have to make the image anew.
bring_image() {
  local image
  image=$("$top/lab/images/ensure-image" 2>/dev/null) || return 1
  inside mkdir -p /home/you/.cache/ernstfall/images
  tar -C "$(dirname "$image")" -S -c "$(basename "$image")" | inside tar -C /home/you/.cache/ernstfall/images -x
  inside chown -R you: /home/you
}
