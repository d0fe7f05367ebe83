#!/bin/sh
# checked: a command that fails is noticed wherever it stands, and the script then ends with 1.
# `set -e` would miss those in pipelines, conditions and $(...). They run in subshells, so they tell
# the script's own shell by a signal. The script goes on, because an undo should do what it can.

has_failed=
trap 'has_failed=yes' USR1
fail_if_any_has() { [ -z "$has_failed" ] || exit 1; }
trap fail_if_any_has EXIT

note_failure() { # STATUS WORDS: returns STATUS
  # A command also fails when its reader, such as head, has had enough.
  [ ! -p /dev/stdout ] || echo 2>/dev/null || return "$1"
  printf 'failed with status %s: %.300s\n' "$1" "${2%%[[:cntrl:]]*}" >&2
  kill -USR1 $$
  return "$1"
}

must() { "$@" || note_failure $? "$*"; } # COMMAND...
must_run() { command "$@" || note_failure $? "$*"; } # PROGRAM WORD...

# For a command that has something to say whenever it succeeds.
never_silent() { # COMMAND...
  local words status
  words=$("$@")
  status=$?
  [ -n "$words" ] || [ $status != 0 ] || note_failure 1 "$* (it printed nothing)" || return
  [ -z "$words" ] || printf '%s\n' "$words"
  return $status
}
must_say() { never_silent must "$@"; } # COMMAND...

# For a command whose lower statuses are answers.
answers_up_to() { # STATUS COMMAND...
  local highest="$1" status
  shift
  "$@" && return
  status=$?
  [ $status -le "$highest" ] || note_failure $status "$*"
  return $status
}

# For a command that also fails to say that there is no such thing.
must_unless() { # ANSWERS COMMAND...: ANSWERS are pieces of its complaint between |, or empty for none
  local answers="$1" complaint status
  shift
  { complaint=$("$@" 2>&1 >&3 3>&-) && return; status=$?; } 3>&1
  [ $status -ge 124 ] || ! is_answer "$answers" "$complaint" || return $status
  note_failure $status "$* ($complaint)"
}
is_answer() { # ANSWERS COMPLAINT
  [ -n "$1" ] || { [ -z "$2" ]; return; }
  case $2 in *"${1%%|*}"*) return 0 ;; esac
  case $1 in *'|'*) is_answer "${1#*|}" "$2" ;; *) false ;; esac
}

# A process may end while it is read, and that a file is not there is an answer.
may_be_gone() { # WORD
  case $1 in
    /proc/[0-9]*) ;;
    /^* | *[\ \$]*) false ;; # a program of awk or sed
    /*) [ ! -r "$1" ] ;;
    *) false ;;
  esac
}
read_checked() { # HIGHEST-ANSWER PROGRAM WORD...
  local highest="$1" status word
  shift
  command "$@" && return
  status=$?
  [ $status -gt "$highest" ] || return $status
  for word; do
    if [ $status -lt 124 ] && may_be_gone "$word"; then return $status; fi
  done
  note_failure $status "$1"
}

# These are always checked. `command NAME` is for a call that may fail.
awk() { read_checked 1 awk "$@"; }
grep() { read_checked 1 grep "$@"; }
cat() { read_checked 0 cat "$@"; }
cut() { read_checked 0 cut "$@"; }
head() { read_checked 0 head "$@"; }
sed() { read_checked 0 sed "$@"; }
sort() { read_checked 0 sort "$@"; }
stat() { never_silent read_checked 0 stat "$@"; }
tac() { read_checked 0 tac "$@"; }
tail() { read_checked 0 tail "$@"; }
tr() { read_checked 0 tr "$@"; }
wc() { read_checked 0 wc "$@"; }
basename() { must_run basename "$@"; }
date() { never_silent must_run date "$@"; }
dirname() { must_run dirname "$@"; }
ln() { must_run ln "$@"; }
mkdir() { must_run mkdir "$@"; }
mv() { must_run mv "$@"; }
rm() { must_run rm "$@"; }
seq() { must_run seq "$@"; }
sleep() { must_run sleep "$@"; }
sync() { must_run sync "$@"; }
touch() { must_run touch "$@"; }

unit_state() { # WORDS of systemctl: 3 and 4 mean that the unit is not active
  local state status
  state=$(command systemctl "$@")
  status=$?
  [ -z "$state" ] || echo "$state"
  case "$status:$state: $*" in
    [034]:[a-z]* | [034]::*' -q '* | [034]::*' --quiet '*) return $status ;;
  esac
  note_failure "$((status == 0 ? 1 : status))" "systemctl $*"
}
# Whoever gives systemd an order looks at its status. Without systemd, there are no units to tell of.
systemctl_checked() {
  [ -d /run/systemd/system ] || { command systemctl "$@"; return; }
  case " $* " in
    *' is-active '*) unit_state "$@" ;;
    ' show -p ActiveState --value '* | ' show -p Id --value '* | ' show -p Memory'*' --value '* | \
      ' show -p RestartUSec --value '*)
      never_silent must_run systemctl "$@" ;;
    ' show '* | ' list-units '* | ' list-timers '* | ' cat '* | ' daemon-reload ')
      must_run systemctl "$@" ;;
    *) command systemctl "$@" ;;
  esac
}
if command -v systemctl >/dev/null; then
  systemctl() { systemctl_checked "$@"; }
fi
