#!/bin/sh
# kernels: which kernel starts next, where its boot loader tells, and which DRBD it has.

# IMAGE: the release of a kernel, by its name, by what Arch and Alpine keep beside its modules, or as Raspberry Pi OS names its
# copies. Nothing where that does not tell.
release_of() {
  case $1 in */[0-9]*/linux) name=${1%/linux}; echo "${name##*/}"; return ;; esac # as kernel-install has it
  name=${1##*/}
  [ ! -L "/boot/$name" ] || name=$(readlink "/boot/$name") name=${name##*/}
  case $name in
    vmlinu[xz]-[0-9]* | kernel-[0-9]*) echo "${name#*-}"; return ;;
    kernel_2712.img) set -- rpi-2712 ;;
    kernel8.img) set -- rpi-v8 ;;
    kernel7l.img) set -- rpi-v7l ;;
    kernel7.img) set -- rpi-v7 ;;
    kernel.img) set -- rpi-v6 ;;
    vmlinuz-?*) set -- "${name#*-}" ;;
    *) return ;;
  esac
  for package in /usr/lib/modules/*/pkgbase; do
    [ -r "$package" ] && read -r name <"$package" && [ "$name" = "$1" ] || continue
    package=${package%/*}
    echo "${package##*/}"
    return
  done
  for modules in "/lib/modules/"*"-$1"; do [ ! -d "$modules" ] || echo "${modules##*/}"; done | sort -V | tail -n 1
}

# Its entry that is the default, by number, title or identifier, each level of the menu behind a `>`.
# An entry is printed as "KERNEL INITRAMFS...".
grub() {
  for menu in /boot/grub/grub.cfg /boot/grub2/grub.cfg; do [ ! -e "$menu" ] || break; done
  [ -e "$menu" ] || return 1
  [ -r "$menu" ] || { echo "$menu cannot be read" >&2; return 2; }
  set -- "$menu"
  [ ! -r "${menu%/*}/grubenv" ] || set -- "${menu%/*}/grubenv" "$menu"
  awk '
    BEGIN { depth = 0 }
    function quoted(text) { return substr(text, 2, index(substr(text, 2), substr(text, 1, 1)) - 1) }
    FILENAME ~ /grubenv$/ { if (sub(/^next_entry=/, "")) once = $0; else if (sub(/^saved_entry=/, "")) saved = $0; next }
    /^[ \t]*set default=/ && !/next_entry/ { sub(/^[ \t]*set default=/, ""); gsub(/["\047]/, ""); chosen = $0 }
    /^[ \t]*(menuentry|submenu)[ \t]/ {
      sub(/^[ \t]*(menuentry|submenu)[ \t]+/, "")
      title[depth] = quoted($0)
      id[depth] = match($0, /(menuentry_id_option|--id)[ \t=]+/) ? quoted(substr($0, RSTART + RLENGTH)) : ""
      number[depth] = count[depth]++
      count[++depth] = 0
      entry++
    }
    /^[ \t]*[}][ \t]*$/ && depth > 0 { depth-- }
    $1 ~ /^initrd/ || ($1 ~ /^module2?$/ && /initr/) {
      for (i = 2; i <= NF; i++) if ($i ~ /\//) files[entry] = files[entry] " " $i
    }
    /^[ \t]*(linux|linux16|linuxefi|module|module2)[ \t]/ && depth > 0 {
      image = $2 ~ /^-/ ? $3 : $2
      if (image !~ /vmlinu[xz]/) next
      if (first == "") { first = image; first_entry = entry }
      want = once != "" ? once : chosen ~ /saved_entry/ ? saved : chosen
      levels = split(want, part, ">")
      hit = 1
      for (i = 0; i < depth; i++)
        if (i < levels ? part[i + 1] != number[i] "" && part[i + 1] != title[i] && part[i + 1] != id[i] : number[i] != 0) hit = 0
      if (hit && found == "") { found = image; found_entry = entry }
    }
    END {
      if (first == "") exit 1
      if (found != "") print found files[found_entry]; else print first files[first_entry]
    }' "$@"
}
# The entries of systemd-boot, and of a GRUB that reads the same files: the default, else all of them.
boot_entries() {
  for entries in /boot/loader /efi/loader /boot/efi/loader; do [ ! -d "$entries/entries" ] || break; done
  [ -d "$entries/entries" ] || return 1
  chosen=
  for variable in /sys/firmware/efi/efivars/LoaderEntryDefault-*; do
    [ ! -r "$variable" ] || chosen=$(tail -c +5 "$variable" | tr -d '\000')
  done
  [ -n "$chosen" ] || [ ! -r "$entries/loader.conf" ] || chosen=$(sed -n 's/^default[[:space:]]*//p' "$entries/loader.conf")
  ! [ -r /boot/grub2/grubenv ] || chosen=$(sed -n 's/^saved_entry=//p' /boot/grub2/grubenv)
  some=
  for entry in "$entries/entries/"*.conf; do
    [ -r "$entry" ] || return 1
    # shellcheck disable=SC2254 # a pattern
    case ${entry##*/} in *fallback* | *rescue*) ;; ${chosen:-*} | $chosen.conf) some="$some
$(files_of_entry "$entry")" ;; esac
  done
  printf '%s\n' "$some" | grep .
}
files_of_entry() { # FILE
  awk '$1 == "linux" { image = $2 }
    $1 == "initrd" { for (i = 2; i <= NF; i++) files = files " " $i }
    END { if (image != "") print image files }' "$1"
}
# Those that may start next. It fails with 1 where there is no menu, and with 2 where it is unreadable.
menu_entries() {
  grub
  case $? in 0) ;; 2) return 2 ;; *) boot_entries ;; esac
}
# Of /boot, the newest last. An empty file is none.
kernels() { # ENDING
  for image in /boot/vmlinuz*"$1"; do [ ! -s "$image" ] || [ -L "$image" ] || echo "$image"; done | sort -V
}
# Its firmware starts the image for the board, of which the running kernel is one, unless the file names another.
raspberry_pi() {
  for config in /boot/firmware/config.txt /boot/config.txt; do [ ! -r "$config" ] || break; done
  [ -r "$config" ] || return 1
  images=$(tr -d '\r' <"$config" | sed -n 's/^kernel=//p')
  if [ -n "$images" ]; then printf '%s\n' "$images"; return; fi
  read -r running </proc/sys/kernel/osrelease
  case $running in *rpi-*) kernels "-${running##*-}" | tail -n 1 | grep . ;; *) return 1 ;; esac
}

# What starts whatever a menu says.
kernel_without_menu() {
  for pin in /etc/kernel/next-boot-pin /etc/kernel/proxmox-boot-pin; do
    [ -s "$pin" ] || continue
    read -r release <"$pin"
    echo "vmlinuz-$release"
    return
  done
  raspberry_pi
}

# "RELEASE VERSION" of the kernel that starts next. Where several may, they have to agree on DRBD.
next_kernel() {
  images=$(kernel_without_menu) || images=$(menu_entries)
  case $? in
    0) images=$(printf '%s\n' "$images" | cut -d ' ' -f 1) ;;
    2) return 1 ;;
    *) images=$(kernels '') ;;
  esac
  said='' majors=' '
  for image in $images; do
    release=$(release_of "$image")
    [ -n "$release" ] || { echo "the release of a kernel in /boot cannot be told" >&2; return 1; }
    version=$(modinfo -k "$release" -F version drbd 2>&1) || case $version in
      *nvalid\ option* | *nrecognized\ option* | *not\ found) echo "modinfo does not tell of other kernels" >&2; return 1 ;;
      *'not found'*) version= ;;
      *) echo "$version" >&2; return 1 ;;
    esac
    said="$release ${version%%[!0-9.]*}"
    case $majors in *" ${version%%.*}. "*) ;; *) majors="$majors${version%%.*}. " ;; esac
  done
  case $majors in
    *.\ *.\ *) echo "several kernels may start next, and not all of them have the same DRBD" >&2; return 1 ;;
  esac
  [ -z "$said" ] || echo "$said"
}
