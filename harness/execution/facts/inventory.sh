#!/bin/sh
# inventory: what is installed on a node, for inventory.h. A line has a name, a tab and a value.
. ../../foundation/node_scripts/engines.sh

tab=$(printf '\t')

installed_packages() {
  if [ -s /var/lib/dpkg/status ]; then
    # shellcheck disable=SC2016 # the variables are dpkg's
    must_say dpkg-query -W -f '${db:Status-Status} ${binary:Package}\t${Version}\n' |
      sed -n '/^not-installed /d; /^config-files /d; s/^[^ ]* //p'
  elif [ -d /var/lib/pacman/local ]; then
    must_say pacman -Q | tr ' ' '\t'
  elif [ -s /lib/apk/db/installed ]; then
    awk '/^P:/ {name = substr($0, 3)} /^V:/ {print name "\t" substr($0, 3)}' /lib/apk/db/installed
  elif [ -L /run/current-system ]; then
    echo "nixos$tab$(readlink /run/current-system)"
  elif command -v rpm >/dev/null; then
    must timeout $((10 * time_scale)) rpm -qa --qf '%{NAME}.%{ARCH}\t%{EVR}\n'
  fi
}

# What generators and cluster managers write below /run comes and goes by itself.
files_of_units() { # UNIT...
  [ $# = 0 ] || systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles --value -- "$@" |
    tr ' ' '\n' | grep '^/' | grep -v '^/run/'
}

setting_hashes() { # UNIT...
  local path paths=''
  # The installer of K3s puts its flags into the unit, and its variables into a file beside that.
  for path in /etc/drbd.conf /etc/drbd.d /etc/drbd-reactor.toml /etc/drbd-reactor.d \
    /etc/corosync/corosync.conf /etc/keepalived /etc/rancher/*/config.yaml* \
    /etc/rancher/*/registries.yaml /etc/docker/daemon.json /etc/fstab /etc/default/grub \
    /etc/modprobe.d /etc/sysctl.conf /etc/sysctl.d /etc/nftables.conf /etc/apache2 /etc/nginx \
    /etc/caddy /etc/haproxy /etc/opencloud \
    /etc/systemd/system/k3s*.service* /etc/default/k3s* /etc/sysconfig/k3s* \
    /etc/systemd/system/rke2*.service* /etc/default/rke2* /etc/sysconfig/rke2* \
    "${kubernetes_data:-/var/lib/rancher/k3s}/server/manifests" $(files_of_units "$@"); do
    [ ! -e "$path" ] || paths="$paths $path"
  done
  [ -n "$paths" ] || return 0
  # shellcheck disable=SC2086 # a list; a link may lead to nothing, or to a folder
  must_unless 'No such file|Is a directory' find $paths \
    ! -name '*.log' \( -type f -o -type l \) -exec sha256sum {} +
}

# A program can be too large to read before every run.
programs_of_units() { # UNIT...
  [ $# = 0 ] || systemctl show -p ExecStart --value -- "$@" |
    sed -n 's/^{ path=\([^ ]*\) .*/\1/p' | while read -r program; do
    path=$(command -v "$program")
    case $path in /*) ;; *) continue ;; esac
    export TZ=UTC0
    stat -L -c "%n$tab%s bytes of %.19y" "$path"
  done
}

container_images() { # CONTAINER...
  for engine in docker podman; do
    [ $# = 0 ] || ! has_engine $engine || ask_engine $engine container inspect \
      --format "{{if .State.Running}}{{.Name}}$tab{{.Config.Image}}@{{.Image}}{{end}}" "$@"
  done
}

# shellcheck disable=SC2086 # both are lists
tell_inventory() { # UNITS CONTAINERS
  next_section packages
  installed_packages
  next_section machine-id
  cat /etc/machine-id
  next_section setting-hashes
  setting_hashes $1
  next_section programs
  programs_of_units $1
  next_section container-images
  container_images $2
} 2>/dev/null </dev/null
