#!/bin/sh
# outdate: a Secondary is cut off and marked as outdated.
. ./resource.sh

ready() {
  drbd_ready
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here; only a Secondary can be outdated"
  case $(values connection role) in *Primary*) ;; *) no "no peer of $res is Primary: nobody would say afterwards whose data is right" ;; esac
}

apply() {
  remember
  begin
  drbdadm disconnect "$res" || no "$res cannot be disconnected"
  # DRBD 9 does it already when the disconnect is agreed on, and refuses to do it twice.
  for d in $(values device disk); do
    [ "$d" = Outdated ] || drbdadm outdate "$res" || no "$res cannot be outdated"
  done
}

# A promotion is tried only when DRBD says by itself that it must refuse.
confirm() {
  for d in $(values device disk); do
    [ "$d" = Outdated ] || no "the disk of $res is $d"
  done
  n=$(links)
  [ "$n" = 0 ] || no "$n TCP connections of $res still stand"
  if drbdadm primary "$res" >"$keep/primary" 2>&1; then
    drbdadm secondary "$res"
    no "$res could be promoted"
  fi
  why=$(grep 'State change failed' "$keep/primary") || no "$res was not promoted, but for another reason: $(tail -n 1 "$keep/primary")"
  say "$res is Outdated, and refuses: ${why#*: }"
}
