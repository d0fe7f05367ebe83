#!/bin/sh
# sections: how the programs of `check` answer: each section with its text, or with why there is none. They only read.

export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
time_scale=${time_scale:-1} # of the cluster file: it multiplies every time limit
renice -n 10 -p $$ >/dev/null 2>&1
# What only root may read is asked for by sudo, command by command, so that a short list of them is all that sudo must allow.
sudo=
[ "$(id -u)" = 0 ] || sudo='sudo -n'

tell() { # SECTION COMMAND WORDS...
  section=$1
  shift
  if ! command -v "$1" >/dev/null 2>&1; then
    echo "!! $section $1 is not there"
  elif said=$("$@" 2>/dev/null); then
    printf '== %s\n%s\n' "$section" "$said"
  else
    # Once more, for its last words: "sudo: a password is required".
    said=$("$@" 2>&1 >/dev/null | tail -n 1)
    printf '!! %s %s\n' "$section" "${said:-$* failed, and said nothing}"
  fi
}
file() { # SECTION FILE: without a process more than it needs
  if [ -r "$2" ]; then echo "== $1"; cat "$2"; echo; else echo "!! $1 $2 cannot be read"; fi
}
# Without it the rest of the answer is missing, and nothing may be concluded from that.
whole() { echo '== end'; exit 0; }
