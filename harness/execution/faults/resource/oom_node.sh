#!/bin/sh
# oom_node: memory runs out on the whole node.
#
# The kernel kills what uses the most first, a hog of ours before all. So that it is others who are hit, the hog's
# oom_score_adj is -999: the last one, but not spared, because with nobody left to kill the kernel would panic. It lets go of
# everything at the first kill. SSH is spared until then, as the dead-man is, which PID 1 starts.
. ./hog.sh

# The count has the kills within control groups in it as well; the log tells them apart.
kills() { awk '$1 == "oom_kill" {print $2}' /proc/vmstat; }
victims() { must dmesg | sed -n 's/.*Out of memory: Killed process [0-9]* (\(.*\)) total-vm.*/\1/p'; }
services() {
  systemctl list-units --type=service --state=active --plain --no-legend --no-pager |
    awk '$1 !~ /^(ernstfall-|user@|session-|systemd-|run-|modprobe@)/ {print $1}'
}
started() { sed -n 's/.*) //p' "/proc/$1/stat" 2>/dev/null | awk '{print $20}'; }
parent() { sed -n 's/.*) //p' "/proc/$1/stat" 2>/dev/null | awk '{print $2}'; }
unspare() {
  [ -e "$keep/adj" ] || return 0
  while read -r p s a; do
    [ "$(started "$p")" != "$s" ] || echo "$a" >"/proc/$p/oom_score_adj"
  done <"$keep/adj"
}
spared() { # what we reach the node by, and our own ancestors
  answers_up_to 1 pidof sshd
  p=$$
  while [ -n "$p" ] && [ "$p" -gt 1 ]; do echo "$p"; p=$(parent "$p"); done
}

ready() {
  need systemd-run systemd
  need perl perl-base
  need pidof sysvinit-utils
  need dmesg util-linux
  dmesg >/dev/null 2>&1 || no "the kernel's log cannot be read"
  [ -n "$(kills)" ] || no "this kernel does not count OOM kills (/proc/vmstat)"
  [ "$(cat /proc/sys/vm/panic_on_oom)" = 0 ] || no "this node panics when memory runs out (vm.panic_on_oom)"
  [ "$(cat /proc/sys/vm/oom_kill_allocating_task)" = 0 ] || no "this node kills whoever asks for memory, which would be our own process (vm.oom_kill_allocating_task)"
  [ "$(cat /proc/sys/vm/overcommit_memory)" != 2 ] || no "this node promises no more memory than it has (vm.overcommit_memory): asking fails, and nobody is killed"
  for d in systemd-oomd earlyoom nohang; do
    [ "$(systemctl show -p ActiveState --value $d.service)" != active ] || no "$d kills before the kernel would"
  done
}

# The hog looks at the kernel's count between any two pieces. After a minute it gives up.
apply() {
  services >"$keep/was.new"
  kills >"$keep/kills"
  victims | wc -l >"$keep/victims"
  mv "$keep/was.new" "$keep/was"
  cat >"$keep/hog" <<'EOF'
. ./oom_hog.pl
EOF
  for p in $(spared | tr ' ' '\n' | sort -un); do
    a=$(cat "/proc/$p/oom_score_adj" 2>/dev/null) && echo "$p $(started "$p") $a"
  done >"$keep/adj.new"
  mv "$keep/adj.new" "$keep/adj"
  begin
  while read -r p s a; do echo -1000 >"/proc/$p/oom_score_adj"; done <"$keep/adj" 2>/dev/null
  start_hog OOMScoreAdjust=-999 Environment=MALLOC_MMAP_THRESHOLD_=131072 -- perl "$keep/hog" "$keep/seen" "$(cat "$keep/kills")"
  i=0
  while [ ! -e "$keep/seen" ] && [ $i -lt 70 ] && [ "$(systemctl show -p ActiveState --value "$mark-hog.service")" = active ]; do sleep 1; i=$((i + 1)); done
  unspare
  [ -e "$keep/seen" ] || no "memory did not run out within a minute, or nobody but the fault's own process could be killed"
}

confirm() {
  [ -s "$keep/kills" ] || no "memory was not taken"
  n=$(($(kills) - $(cat "$keep/kills")))
  [ $n -gt 0 ] || no "the kernel counts no new OOM kill"
  [ -e "$keep/seen" ] || no "the kernel counts $n OOM kills, but the fault's own process was among them"
  who=$(victims | tail -n +$(($(cat "$keep/victims") + 1)) | tr '\n' ' ')
  [ -n "$who" ] || no "the kernel counts $n OOM kills more, but its log tells of none for want of the node's own memory"
  say "the kernel counts $n OOM kills more; killed: $who"
}

undo() {
  stop_hog
  unspare
  [ -e "$keep/was" ] || exit 0
  bad=
  for u in $(cat "$keep/was"); do
    case $(systemctl show -p ActiveState --value -- "$u") in
      active|activating) ;;
      failed) systemctl reset-failed -- "$u"; systemctl start -- "$u" || bad="$bad $u" ;;
      *) systemctl start -- "$u" || bad="$bad $u" ;;
    esac
  done
  [ -z "$bad" ] || no "cannot be started:$bad"
}

undone() {
  hog_gone
  if [ -e "$keep/adj" ]; then
    while read -r p s a; do
      [ "$(started "$p")" != "$s" ] || [ "$(cat "/proc/$p/oom_score_adj")" = "$a" ] || no "process $p is still spared by the OOM killer"
    done <"$keep/adj"
  fi
  n=0
  if [ -e "$keep/was" ]; then
    for u in $(cat "$keep/was"); do
      state=$(systemctl show -p ActiveState --value -- "$u")
      [ "$state" = active ] || no "$u is $state"
      n=$((n + 1))
    done
  fi
  say "memory is free again, and all $n services of before are active"
}
