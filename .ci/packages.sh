# shellcheck shell=bash
# packages: installs sections of packages.txt, without starting or enabling a server. Sourced by setup.sh.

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
  there=" $(dpkg-query -W -f='${db:Status-Abbrev}${Package} ' 2>/dev/null) "
  while read -r line; do
    for choice in ${line//|/ }; do
      [[ $there != *" ii $choice "* ]] || continue 2
    done
    printf '%s\n' "$line"
  done
}

install_packages() { # SECTION...
  local wanted missing planned as=() began=$SECONDS
  wanted=$(wanted_packages "$@")
  if ! command -v apt-get >/dev/null; then
    say "neither Debian nor Ubuntu: install your equivalents of these packages: $(paste -sd, <<<"$wanted" | sed 's/,/, /g')"
    return
  fi
  missing=$(missing_packages <<<"$wanted" | paste -sd, | sed 's/,/, /g')
  [ -n "$missing" ] || return 0
  # A missing name may be provided by another package, which only apt knows.
  if planned=$(apt-get satisfy -qq -s "$missing" 2>&1); then
    grep -q '^Inst' <<<"$planned" || return 0
  fi
  [ "$(id -u)" -eq 0 ] || { command -v sudo >/dev/null || die "packages are missing; as root: apt satisfy \"$missing\""; as=(sudo); }
  say "installing: $missing"
  "${as[@]}" apt-get update -qq >&2 || die "apt-get update failed"
  # The packages' scripts find our stand-ins first, which keep their services off. `env` is needed because sudo drops variables.
  "${as[@]}" env DEBIAN_FRONTEND=noninteractive apt-get satisfy -y -qq --no-install-recommends \
    -o "DPkg::Path=$PWD/.ci/no-services:/usr/sbin:/usr/bin:/sbin:/bin" "$missing" >&2 ||
    die "apt-get could not install: $missing"
  say "installed after $((SECONDS - began)) s; none of their services was started or enabled"
}
