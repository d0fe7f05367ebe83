#!/bin/sh
# freezer: freezes and thaws the control groups that the fault's own `groups_to_freeze` prints.
. ./node.sh

root=/sys/fs/cgroup
[ ! -d $root/unified ] || root=$root/unified # beside version 1
own=$root$(sed -n 's/^0:://p' /proc/self/cgroup)
can_freeze() {
  need find findutils
  [ -e "$root/cgroup.controllers" ] || no "control groups version 2 are not at $root"
  [ -e "$own/cgroup.freeze" ] || no "this kernel cannot freeze control groups"
}

# A group that is gone belonged to a job that has ended since it was listed.
apply() {
  groups_to_freeze >"$keep/groups.new" && mv "$keep/groups.new" "$keep/groups"
  [ -s "$keep/groups" ] || no "nothing is left to freeze"
  begin
  while read -r c; do
    echo 1 >"$c/cgroup.freeze" || [ ! -d "$c" ] || no "$c does not freeze"
  done <"$keep/groups"
}

confirm() {
  used() { while read -r c; do sed -n 's/^usage_usec //p' "$c/cpu.stat"; done <"$keep/groups" | awk '{n += $1} END {print n + 0}'; }
  [ -s "$keep/groups" ] || no "it is not known what was frozen"
  frozen=0
  while read -r c; do
    [ -d "$c" ] || continue
    grep -q '^frozen 1' "$c/cgroup.events" || no "the kernel does not say that ${c##*/} is frozen"
    frozen=$((frozen + 1))
  done <"$keep/groups"
  [ $frozen -gt 0 ] || no "every group that was to be frozen is gone"
  before=$(used); sleep 1; after=$(used)
  [ "$before" = "$after" ] || no "what is frozen has used $((after - before)) us of CPU in a second"
  n=$(while read -r c; do processes_in "$c"; done <"$keep/groups" | wc -l)
  say "$frozen groups with $n processes are frozen, and used no CPU for a second"
}

undo() {
  [ -e "$keep/groups" ] || exit 0
  while read -r c; do
    if [ -e "$c/cgroup.freeze" ]; then echo 0 >"$c/cgroup.freeze" || no "$c does not thaw"; fi
  done <"$keep/groups"
}

undone() {
  [ -e "$keep/groups" ] || { say "nothing is frozen by us"; exit 0; }
  while read -r c; do
    if [ -e "$c/cgroup.events" ]; then grep -q '^frozen 0' "$c/cgroup.events" || no "${c##*/} is still frozen"; fi
  done <"$keep/groups"
  say "$(wc -l <"$keep/groups") groups run again"
}
