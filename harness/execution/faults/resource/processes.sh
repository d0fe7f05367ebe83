#!/bin/sh
# processes: lowers the kernel's limit of tasks.
. ./hog.sh

# $1 tasks that may still be started; $2 seconds after which the guard ends it
limit=/proc/sys/kernel/threads-max
tasks() { sed 's:.*/\([0-9]*\) .*:\1:' /proc/loadavg; }

ready() {
  need systemd-run systemd
  need perl perl-base
  [ -w $limit ] || no "$limit cannot be written"
  now=$(cat $limit)
  [ $(($(tasks) + $1 + 16)) -lt "$now" ] || no "$(tasks) tasks run and $now are allowed: fewer than $1 more"
}

# The guard is what lowers it, so that there is none without it.
apply() {
  begin
  cat $limit >"$keep/was"
  cat >"$keep/guard" <<'EOF'
. ./processes_guard.pl
EOF
  ours=$(($(tasks) + $1 + 2))
  start_hog KillSignal=SIGTERM OOMScoreAdjust=-1000 -- perl "$keep/guard" $limit "$(cat "$keep/was")" $ours "$2" "$keep/ours"
  i=0
  while [ "$(cat $limit)" != $ours ] && [ $i -lt $((50 * time_scale)) ]; do sleep 0.1; i=$((i + 1)); done
  [ "$(cat $limit)" = $ours ] || no "$limit is $(cat $limit), not $ours"
}

# Really starts processes until the kernel says no.
confirm() {
  hog_runs
  said=$(perl -e 'my $most = shift; my ($n, @pids, $why) = (0);
    while ($n < $most) {
      my $pid = fork;
      if (!defined $pid) { $why = "$!"; last }
      if (!$pid) { sleep 60; exit }
      push @pids, $pid; $n++;
    }
    kill "KILL", @pids; waitpid $_, 0 for @pids;
    print "$n ", $why // "";' $(($1 + 64)))
  case $said in
    *'temporarily unavailable'*) say "after ${said%% *} more processes: ${said#* }" ;;
    *) no "${said%% *} more processes could be started: ${said#* }" ;;
  esac
}

undo() {
  stop_hog
  [ -s "$keep/ours" ] && [ -s "$keep/was" ] || exit 0
  [ "$(cat $limit)" = "$(cat "$keep/ours")" ] || exit 0
  cat "$keep/was" >$limit
}

undone() {
  hog_gone
  [ ! -s "$keep/ours" ] || [ "$(cat $limit)" != "$(cat "$keep/ours")" ] || no "$limit is still $(cat $limit)"
  say "$(cat $limit) tasks are allowed, $(tasks) run"
}
