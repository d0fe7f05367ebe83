#!/bin/sh
# clock_step: the clock jumps.
. ./clock.sh

ready() { clock_ready; }

# $1: microseconds, negative for back
apply() {
  remember
  begin
  [ -e "$keep/stepped" ] && exit 0
  touch "$keep/stepped"
  clock step "$1" || no "the clock does not step"
}

# By a file's time against the uptime: what every program on the node sees.
confirm() {
  [ -e "$keep/clock" ] || no "the clock of before is not known"
  touch "$keep/now"
  written=$(stat -c %Y "$keep/now")
  jump=$(awk -v now="$written" -v was="$(stat -c %Y "$keep/uptime")" -v from="$(cat "$keep/uptime")" \
    '{printf "%.0f", now - was - ($1 - from)}' /proc/uptime)
  off=$((jump - $1 / 1000000))
  [ "$(size_of "$off")" -le 3 ] || no "files written now are $jump s off, expected $(($1 / 1000000))"
  say "a file written now is $jump s off against the uptime; its clock is $(date -u +%FT%TZ)"
}

# Someone may have corrected some of it already: only what is owed is given back.
undo() {
  [ -e "$keep/stepped" ] || exit 0
  owed=$(must_say clock owed) || no "it is not known how much the clock is off"
  [ "$(size_of "$owed")" -gt 50000 ] || exit 0
  rest=$((owed - $1))
  [ "$(size_of "$rest")" -gt 50000 ] || owed=$1
  clock step "$((0 - owed))" || no "the clock does not step back"
}

undone() {
  [ -e "$keep/clock" ] || { say "the clock was not touched, or is right already"; exit 0; }
  owed=$(must_say clock owed) || no "it is not known how much the clock is off"
  [ "$(size_of "$owed")" -le 50000 ] || no "the clock is still $owed us off"
  say "the clock is where it would be, within $(size_of "$owed") us"
}
