#!/bin/sh
# sections: how the programs of `check` answer: each section with its text, or with why there is none. They only read.

export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
time_scale=${time_scale:-1} # of the cluster file: it multiplies every time limit
. ./checked.sh
renice -n 10 -p $$ >/dev/null 2>&1
# What only root may read is asked for by sudo, command by command, so that a short list of them is all that sudo must allow.
sudo=
[ "$(must_say id -u)" = 0 ] || sudo='sudo -n'

# A command that has failed outside any section may have kept one from being told.
is_incomplete=
begin_section() {
  is_incomplete=$is_incomplete$has_failed
  has_failed=
}
end_section() { # SECTION...: they are unknown if a command has failed since begin_section
  [ -z "$has_failed" ] || printf '!! %s a command has failed\n' "$@"
  has_failed=
}
# For a script that prints as it goes, which saves a process for each section.
next_section() { # SECTION
  [ -z "${section:-}" ] || end_section "$section"
  section=$1
  [ -z "$1" ] || echo "== $1"
}

tell() { # SECTION COMMAND WORDS...
  section=$1
  shift
  begin_section
  local program="$1"
  [ "$1" != never_silent ] || program=$2
  if ! command -v "$program" >/dev/null 2>&1; then
    echo "!! $section $program is not there"
  elif said=$("$@" 2>/dev/null) && [ -z "$has_failed" ]; then
    printf '== %s\n%s\n' "$section" "$said"
  else
    # Once more, for its last words: "sudo: a password is required".
    said=$("$@" 2>&1 >/dev/null | tail -n 1)
    printf '!! %s %s\n' "$section" "${said:-$* failed, and said nothing}"
  fi
  has_failed=
}
file() { # SECTION FILE: without a process more than it needs
  begin_section
  if [ -r "$2" ]; then echo "== $1"; cat "$2"; echo; else echo "!! $1 $2 cannot be read"; fi
  end_section "$1"
}
# Without it the rest of the answer is missing, and nothing may be concluded from that.
whole() {
  begin_section
  [ -n "$is_incomplete" ] || echo '== end'
  exit 0
}
