#!/bin/sh
# clock_drift: the clock runs too fast or too slow.
. ./clock.sh

# $1: microseconds more (or less) in each 10000: the kernel's tick.
ready() {
  clock_ready
  for daemon in chrony chronyd ntp ntpd ntpsec openntpd; do
    ! systemctl is-active --quiet "$daemon.service" || no "$daemon.service sets the clock's rate itself; the drift would not last"
  done
  tick=$(must_say clock now | cut -d' ' -f3)
  new=$((tick + $1))
  [ "$new" -ge 9000 ] && [ "$new" -le 11000 ] || no "the kernel does not take a tick of $new"
}

apply() {
  remember
  begin
  tick=$(cut -d' ' -f3 "$keep/clock")
  clock tick "$((tick + $1))" || no "the clock's rate cannot be set"
}

confirm() {
  [ -e "$keep/clock" ] || no "the clock of before is not known"
  ppm=$(must_say clock rate 3)
  read -r real raw tick frequency <"$keep/clock"
  natural=$(((tick - 10000) * 100 + frequency / 65536))
  off=$((ppm - natural - $1 * 100))
  [ "$(size_of "$off")" -le "$(($(size_of "$1") * 10 + 50))" ] || no "measured over 3 s the clock is $ppm ppm off, expected $((natural + $1 * 100))"
  say "measured over 3 s the clock is $ppm ppm off; without the fault $natural"
}

# The rate, if it is still ours, and then what has run up meanwhile.
undo() {
  [ -e "$keep/clock" ] || exit 0
  tick=$(cut -d' ' -f3 "$keep/clock")
  if [ "$(must_say clock now | cut -d' ' -f3)" = "$((tick + $1))" ]; then
    clock tick "$tick" || no "the clock's rate cannot be set back"
  fi
  owed=$(must_say clock owed) || no "it is not known how much the clock is off"
  [ "$(size_of "$owed")" -gt 1000 ] || exit 0
  clock step "$((0 - owed))" || no "the clock does not step back"
}

undone() {
  [ -e "$keep/clock" ] || { say "the clock was not touched, or is right already"; exit 0; }
  tick=$(cut -d' ' -f3 "$keep/clock")
  [ "$(must_say clock now | cut -d' ' -f3)" != "$((tick + $1))" ] || no "the clock's tick is still $((tick + $1))"
  owed=$(must_say clock owed) || no "it is not known how much the clock is off"
  [ "$(size_of "$owed")" -le 20000 ] || no "the clock is still $owed us off"
  ppm=$(must_say clock rate 2)
  say "the clock is $ppm ppm off again, and where it would be within $(size_of "$owed") us"
}
