# shellcheck shell=bash
# archive: makes build/ernstfall-linux-PROCESSOR.tar.gz. Sourced by .ci/setup.sh.

declare -A debian_architecture=([x86_64]=amd64 [aarch64]=arm64)
oldest_glibc=2.35

# The libraries become part of the program, so those of yesterday might lack a security update.
ensure_sysroot() { # PROCESSOR
  local complete=$ERNSTFALL_SYSROOT/complete script=packaging/portable/sysroot
  [ "$complete" -nt $script ] && [ -n "$(find "$complete" -mtime -1)" ] && return
  say "fetching the libraries for $1 (log: build.log)"
  rm -rf "build-archive-$1"
  mkdir "build-archive-$1"
  $script "${debian_architecture[$1]}" >build.log 2>&1 || die "$script failed (build.log)"
}

check_portable() { # PROGRAM
  local newest
  if readelf --dynamic "$1" | grep NEEDED | grep -vE '\[(libc\.so|libm\.so|ld-linux)'; then
    die "$1 needs a library besides glibc"
  fi
  newest=$(readelf --version-info "$1" | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -n 1)
  dpkg --compare-versions "$newest" le $oldest_glibc || die "$1 needs glibc $newest"
}

build_archive() { # PROCESSOR
  local folder=$PWD/build-archive-$1 archive=build/ernstfall-linux-$1.tar.gz
  local -x ERNSTFALL_PROCESSOR=$1 ERNSTFALL_SYSROOT=$folder/sysroot
  local tree=$folder/staged/opt/ernstfall
  install_packages build "quick build" archive
  ensure_sysroot "$1"
  configure archive
  build archive ernstfall
  check_portable "$folder/ernstfall"
  rm -rf "$folder/staged"
  DESTDIR=$folder/staged cmake --install "$folder" >>build.log
  rm -r "$tree/share/lintian"
  cp -r LICENSE "$ERNSTFALL_SYSROOT/licences" "$tree/"
  cp "$folder/reports/uplot/package/LICENSE" "$tree/licences/uplot"
  mkdir -p build
  tar -czf "$archive" -C "$tree/.." --sort=name --owner=0 --group=0 --mode=u=rwX,go=rX ernstfall
  say "the archive: $archive"
}
