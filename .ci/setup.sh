# shellcheck shell=bash
# setup: installs what is missing, and builds. Sourced by quickstart and test, in the top folder.
# Changes nothing outside the checkout, apt's packages and the user's cache folder.

say() { printf '%s\n' "-- $*" >&2; }
die() { printf '%s\n' "$0: $*" >&2; exit 70; }
refuse() { printf '%s\n' "${0##*/}: $*; see $0 --help" >&2; exit 64; }

# An ordinary user's PATH lacks depmod, mkfs.ext4 and others.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

. .ci/packages.sh
. .ci/archive.sh

# Its output is dropped, because `ernstfall lab up` repeats whatever failed, and prints every warning again.
prepare_lab_meanwhile() { lab/prepare >/dev/null 2>&1 & }

# A build in the background can get so little processor time that npm misses its time limit.
reuse_uplot() { # BUILD-FOLDER
  local fetched
  for fetched in build/reports/uplot/uplot-*.tgz; do
    [ ! -e "$fetched" ] || install -CD -m 644 -t "$1/reports/uplot" "$fetched"
  done
}

# A preset's folder is also named in CMakePresets.json.
folder_of() { # PRESET
  case $1 in
    quick) echo build ;;
    archive) echo "build-archive-$ERNSTFALL_PROCESSOR" ;;
    *) echo "build-$1" ;;
  esac
}

configure() { # PRESET CMAKE-ARGUMENT...
  local fresh=()
  [ "$1" = quick ] || reuse_uplot "$(folder_of "$1")"
  # CMake would keep the compiler of another preset or an earlier release.
  [ "$1" != quick ] || grep -qsx 'CMAKE_BUILD_TYPE:STRING=Quick' build/CMakeCache.txt || fresh=(--fresh)
  cmake --preset "$@" "${fresh[@]}" >build.log 2>&1 || { tail -n 40 build.log >&2; die "cmake failed (build.log)"; }
}

build() { # PRESET TARGET
  local began=$SECONDS folder
  local -x GLIBC_TUNABLES=glibc.malloc.hugetlb=1 # huge pages spare the compiler most of its page faults
  folder=$(folder_of "$1")
  say "building $2 in $folder/ (log: build.log)"
  # The compiler yields to the lab's image, which is made meanwhile on one processor and would otherwise finish last.
  nice -n 5 cmake --build "$folder" --target "$2" --parallel "$(nproc)" 2>&1 | tee -a build.log | .ci/progress "$folder" "$2" >&2 ||
    { grep -A 60 -m 1 '^FAILED\|^ninja: error' build.log | cut -c 1-400 >&2 || true; die "the build failed (build.log)"; }
  say "built after $((SECONDS - began)) s"
}

# Makes build/ernstfall_*.deb with Debian's own flags for optimisation and hardening.
build_package() {
  local -x DEB_BUILD_MAINT_OPTIONS=hardening=+all
  # cpack strips the program, so debugging information would only cost time.
  local -x DEB_CXXFLAGS_MAINT_STRIP=-g
  install_packages build package
  configure package -DCMAKE_CXX_FLAGS="$(dpkg-buildflags --get CPPFLAGS) $(dpkg-buildflags --get CXXFLAGS) -DNDEBUG" \
    -DCMAKE_EXE_LINKER_FLAGS="$(dpkg-buildflags --get LDFLAGS)"
  build package ernstfall
  rm -f {build,build-package}/ernstfall_*.deb
  (umask 022 && cd build-package && cpack >>../build.log) || die "cpack failed (build.log)"
  mkdir -p build
  mv build-package/ernstfall_*.deb build/
}
