# kernel: what the scripts that make a kernel share. They set $here, and the scratch folder $work.
# shellcheck shell=bash disable=SC2154

# An apt of its own, with one suite and nothing installed.
fetch() { # SUITE PACKAGE...: unpacked into $work/root
  local apt=$work/apt package options names=()
  mkdir -p "$apt/state/lists/partial" "$apt/cache/archives/partial" "$work/root"
  "$here/../debian-archive" "$1" >"$apt/suite.list"
  shift
  options=(-q -o "Dir::State=$apt/state" -o Dir::State::status=/dev/null -o "Dir::Cache=$apt/cache"
    -o "Dir::Etc::sourcelist=$apt/suite.list" -o Dir::Etc::sourceparts=/dev/null -o Dir::Etc::preferencesparts=/dev/null
    -o Acquire::Languages=none -o APT::Sandbox::User= -o APT::Update::Error-Mode=any)
  apt-get "${options[@]}" update
  # A metapackage stands for the one it depends on.
  for package in "$@"; do
    case $package in
      linux-image-*) names+=("$(apt-cache "${options[@]}" depends --important "$package" | sed -n 's/^ *Depends: \(linux-image-.*\)/\1/p')") ;;
      *) names+=("$package") ;;
    esac
  done
  (cd "$apt" && apt-get "${options[@]}" download "${names[@]}")
  for package in "$apt"/*.deb; do dpkg-deb -x "$package" "$work/root"; done
}

pack_modules() { # FOLDER DISK
  mkfs.ext4 -q -F -O ^has_journal -E root_owner=0:0 -d "$1" "$2" "$(($(du -sk "$1" | cut -f1) * 5 / 4 + 4096))k" >/dev/null
}

unpack_modules() { # KERNEL: sets $tree to the folder with its modules
  tree=$work/lib/modules/$(cat "$1/version")
  mkdir -p "$tree"
  debugfs -R "rdump / $tree" "$1/modules.img" 2>"$work/debugfs"
  [ -e "$tree/modules.order" ] || { cat "$work/debugfs" >&2; return 1; }
  rm -rf "$tree/lost+found"
}

repack_modules() { # $tree becomes $work/modules.img
  depmod -b "$work" "${tree##*/}"
  pack_modules "$tree" "$work/modules.img"
}

# The rest of the folder is the same; the program of a user-mode kernel names its loader by its full path.
copy_with_new_modules() { # KERNEL COPY
  rm -rf "$2.part" "$2"
  cp -al "$1" "$2.part"
  rm "$2.part"/{complete,modules.img}
  mv "$work/modules.img" "$2.part/"
  printf '%s\n' "$2" >"$2.part/complete"
  mv "$2.part" "$2"
}

# Prints the console of a user-mode kernel that runs the commands on standard input, in which $bb is BusyBox.
boot_and_run() { # KERNEL MODULES
  mkdir "$work/trial"
  {
    cat <<'EOF'
#!/bin/busybox sh
bb=/bin/busybox
$bb mount -t proc proc /proc
$bb mount -t devtmpfs dev /dev
read -r version </proc/sys/kernel/osrelease
$bb mkdir -p "/lib/modules/$version"
$bb mount -t ext4 -o ro /dev/ubda "/lib/modules/$version"
EOF
    cat
    echo '/bin/busybox poweroff -f'
  } >"$work/trial/init"
  chmod 755 "$work/trial/init"
  { cat "$1/initrd.img"; (cd "$work/trial" && echo init | cpio --quiet -o -H newc -R 0:0); } >"$work/trial.img"
  ulimit -c 0
  # A machine that is busy with a compiler may need long for it.
  TMPDIR=/dev/shm timeout --signal=KILL 120 "$1/linux" mem=128M "ubd0r=$2" "initrd=$work/trial.img" \
    con=null con0=null,fd:1 "uml_dir=$work" umid=trial seccomp=auto lsm= quiet initcall_blacklist=raid6_init \
    </dev/null 2>&1 || true
}
