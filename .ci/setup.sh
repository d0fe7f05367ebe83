# setup: installs what is missing and builds; sourced by quickstart and test, in the top folder.
# Changes nothing outside the checkout, apt packages and the user's cache folder.

say() { printf '%s\n' "-- $*" >&2; }
die() { printf '%s\n' "$0: $*" >&2; exit 70; }

# depmod, mkfs.ext4 and others lie where an ordinary user's PATH does not look.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

wanted_packages() { # SECTION...: of packages.txt
  local line
  awk -v sections="$(printf '%s|' "$@")" '/^# / {wanted = index("|" sections, "|" substr($0, 3) "|")} !/^#/ && wanted' packages.txt | while read -r line; do
    # npm and nodejs may also be there without being packages.
    case "$line" in nodejs) command -v node >/dev/null && continue ;; npm) command -v npm >/dev/null && continue ;; esac
    printf '%s\n' "$line"
  done
}

missing_packages() { # lines of packages.txt on its standard input
  local there line choice
  there=" $(dpkg-query -W -f='${db:Status-Abbrev}${Package}=${Version} ' 2>/dev/null) "
  while read -r line; do
    while read -r choice; do
      [[ $there =~ \ ii\ "${choice%% *}"=([^ ]+) ]] || continue
      case $choice in *'>='*) dpkg --compare-versions "${BASH_REMATCH[1]}" ge "$(sed 's/.*>= *//; s/).*//' <<<"$choice")" || continue ;; esac
      continue 2
    done < <(tr '|' '\n' <<<"$line")
    printf '%s\n' "$line"
  done
}

install_packages() { # SECTION...
  local wanted missing as=() began=$SECONDS
  wanted=$(wanted_packages "$@")
  if ! command -v apt-get >/dev/null; then
    say "neither Debian nor Ubuntu: this needs what these of their packages bring: $(paste -sd, <<<"$wanted" | sed 's/,/, /g')"
    return
  fi
  missing=$(missing_packages <<<"$wanted" | paste -sd, | sed 's/,/, /g')
  # Another package may have what the name stands for.
  [ -n "$missing" ] && { ! apt-get satisfy -qq -s "$missing" >/dev/null 2>&1 || apt-get satisfy -qq -s "$missing" | grep -q '^Inst'; } || return 0
  [ "$(id -u)" -eq 0 ] || { command -v sudo >/dev/null || die "packages are missing; as root: apt satisfy \"$missing\""; as=(sudo); }
  say "installing: $missing"
  "${as[@]}" apt-get update -qq >&2 || die "apt-get update failed"
  # sudo passes no variable on.
  "${as[@]}" env DEBIAN_FRONTEND=noninteractive apt-get satisfy -y -qq --no-install-recommends "$missing" >&2 ||
    die "apt-get could not install: $missing"
  say "installed after $((SECONDS - began)) s"
}

# No time is estimated, because a few of the steps take nearly all of it.
tell_progress() {
  local began=$SECONDS done_steps all
  while sleep 30; do
    read -r done_steps all < <(sed -n 's/^\[\([0-9]*\)\/\([0-9]*\)\].*/\1 \2/p' build.log | tail -n 1) || continue
    say "building: $done_steps of $all steps after $((SECONDS - began)) s"
  done
}

build() { # arguments for cmake --build
  local began=$SECONDS progress status=0
  say "building (build/, log: build.log)"
  cmake --preset release >build.log 2>&1 || { tail -40 build.log >&2; die "cmake failed (build.log)"; }
  tell_progress &
  progress=$!
  # What is made for the lab beside it has one processor's work only, and would be last.
  nice -n 5 cmake --build --preset release "$@" >>build.log 2>&1 || status=$?
  kill "$progress" 2>/dev/null || true
  wait "$progress" 2>/dev/null || true
  [ $status -eq 0 ] || { tail -60 build.log >&2; die "the build failed (build.log)"; }
  if grep -q 'no work to do' build.log; then say "built before"; else say "built after $((SECONDS - began)) s"; fi
}
