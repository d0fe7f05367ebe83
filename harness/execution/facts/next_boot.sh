#!/bin/sh
# next_boot: what keeps the kernel that starts next from reaching its root file system.
. ./kernels.sh

# A menu names a file from the top of its partition, subvolume or pool, so leading folders may go.
is_boot_file() { # PATH
  rest=${1#*\)}
  [ ! -s "$rest" ] || return 0
  while :; do
    for top in /boot/ /boot/efi/ /efi/; do [ ! -s "$top$rest" ] || return 0; done
    case $rest in */*) rest=${rest#*/} ;; *) return 1 ;; esac
  done
}

has_initramfs() { # RELEASE
  for name in "initrd.img-$1" "initramfs-$1.img" "initrd-$1"; do
    [ ! -s "/boot/$name" ] || return 0
  done
  return 1
}

# A kernel can do without an initramfs, so the one that runs is the yardstick.
runs_with_initramfs() { has_initramfs "$(cat /proc/sys/kernel/osrelease)"; }
root_needs_initramfs() { grep -Eqs '(^| )root=(UUID=|LABEL=|ZFS=|[^ ]*/mapper/)' /proc/cmdline; }

flaws_of_entry() { # KERNEL INITRAMFS...
  for path; do
    case $path in *'$'*) ;; *) is_boot_file "$path" || echo "missing $path" ;; esac
  done
  [ $# = 1 ] || return 0
  if root_needs_initramfs; then
    echo "no-initramfs ${1##*/}"
  elif [ "$(release_of "$1")" != "$(cat /proc/sys/kernel/osrelease)" ] && runs_with_initramfs; then
    echo "no-initramfs ${1##*/}"
  fi
}

flaws_of_kernel() { # KERNEL: one that no menu describes
  release=$(release_of "$1")
  if [ -n "$release" ] && runs_with_initramfs && ! has_initramfs "$release"; then
    echo "no-initramfs ${1##*/}"
  fi
}

unfinished_boot_packages() {
  [ -e /var/lib/dpkg/status ] || return 0
  awk '$1 == "Package:" { name = $2 }
    $1 != "Status:" || $4 !~ /^(half-|unpacked|triggers-)/ { next }
    name ~ /^(linux-image|linux-modules|(proxmox|pve|raspberrypi)-kernel|raspi-firmware)/ ||
      name ~ /initramfs|^(dracut|grub|shim-|systemd-boot)/ { print "package", name, $4 }
  ' /var/lib/dpkg/status
}

# Prints "missing PATH", "no-initramfs KERNEL" and "package NAME STATE".
boot_flaws() {
  if [ -d /boot/ ] && [ ! -r /boot/ ]; then
    echo "/boot cannot be read" >&2
    return 1
  fi
  if images=$(kernel_without_menu); then
    for image in $images; do flaws_of_kernel "$image"; done
  else
    listed=$(menu_entries)
    # shellcheck disable=SC2046 # the files of the newest entry, which a boot loader prefers
    case $? in
      0) flaws_of_entry $(printf '%s\n' "$listed" | sort -V | tail -n 1) ;;
      2) return 1 ;;
      *) flaws_of_kernel "$(kernels '' | tail -n 1)" ;;
    esac
  fi
  unfinished_boot_packages
}
