#!/bin/sh
# cpu: processes that compute keep the processors busy.
. ./hog.sh

# $1 percent of one processor that each worker takes; $2 workers, 0: as many as processors
ready() {
  need systemd-run systemd
  need stress-ng stress-ng
}

apply() {
  begin
  start_hog -- stress-ng --quiet --no-oom-adjust --cpu "$2" --cpu-load "$1" --cpu-method matrixprod
}

# Time of all processors in which they were not idle. A quarter less than intended is still the
# fault: others want their share too, and the load is made of slices of time.
confirm() {
  hog_runs
  busy=$(average 2 /proc/stat '$1 == "cpu" {t = 0; for (i = 2; i <= 9; i++) t += $i; idle = $5 + $6
    if (NR == FNR) {t0 = t; i0 = idle} else printf "%d", 100 - 100 * (idle - i0) / (t - t0)}')
  processors=$(must_say nproc)
  workers=$2
  [ "$workers" != 0 ] && [ "$workers" -lt "$processors" ] || workers=$processors
  [ $((busy * 4 * processors)) -ge $((3 * $1 * workers)) ] || no "the $processors processors are busy for $busy % of the time only"
  say "the $processors processors are busy for $busy % of the time"
}

undo() { stop_hog; }

undone() {
  hog_gone
  say 'nothing of ours computes'
}
