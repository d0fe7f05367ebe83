#!/bin/sh
# memory: a process takes memory until a level is reached.
. ./hog.sh
. ../../../foundation/node_scripts/kubelet.sh

# $1 percent of MemTotal that shall not be available; $2 "spare": of what lies below the kubelet's limit
know_level() {
  total=$(awk '/^MemTotal:/ {printf "%.0f", $2 * 1024}' /proc/meminfo)
  limit=$(kubelet_limit memory "$total") level=$1
  # With a margin, because the kubelet also counts active page cache as used.
  [ "$2" != spare ] || [ "$limit" = 0 ] || level=$(($1 * (90 - 100 * limit / total) / 100))
}
used() { awk '/^MemTotal:/ {t = $2} /^MemAvailable:/ {a = $2} END {printf "%d", 100 * (t - a) / t}' /proc/meminfo; }

ready() {
  need systemd-run systemd
  need perl perl-base
  know_level "$@"
  [ "$(used)" -lt "$level" ] || no "$(used) % of the memory are in use already"
  tell_kubelet_limit $((total * (100 - level) / 100 / 1048576)) $((limit / 1048576)) MiB
}

# mmap'ed pieces, so that what is let go is free at once.
apply() {
  know_level "$@"
  begin
  cat >"$keep/hog" <<'EOF'
. ./memory_hog.pl
EOF
  start_hog Environment=MALLOC_MMAP_THRESHOLD_=131072 -- perl "$keep/hog" "$level" "$keep/confirmed"
}

confirm() {
  know_level "$@"
  hog_runs
  [ "$(used)" -ge $((level - 3)) ] || no "$(used) % of the memory are in use"
  say "$(used) % of the memory are in use"
  : >"$keep/confirmed"
}

undo() { stop_hog; }

undone() {
  hog_gone
  say "$(used) % of the memory are in use"
}
