#!/bin/sh
# rehearse_watch watch|look KEEP RESOURCE MARK: ends a rehearsal without the harness, which may have died with the Primary.
# `look` only prints why it cannot go on.
keep=$2 res=$3 mark=$4

trouble() {
  { [ -s "$keep/origin" ] && read -r origin <"$keep/origin" && read -r name <"$keep/name"; } || return 0
  state=$(drbdsetup events2 --now "$res")
  case $state in *"resource name:$res role:Secondary"*) ;; *) echo "this node is no longer a standby"; return ;; esac
  case $state in *" connection:"[!C]* | *" connection:Connecting"*) echo "$res has lost a peer"; return ;; esac
  case $(dmsetup table "$name") in
    *" snapshot-origin $origin") ;;
    *) echo "somebody has changed the disk's device-mapper table, so the copy is invalid"; return ;;
  esac
  case $(dmsetup status "$mark"):$(stat -f -c %a "/run/$mark") in
    *Invalid* | *Overflow* | *:0) echo "the copy-on-write file is full, so the copy is invalid: give it more room" ;;
    :* | *:) echo "the state of the copy cannot be read" ;;
  esac
}

if [ "$1" = look ]; then trouble; exit 0; fi
while [ -d "$keep" ] && [ ! -e "$keep/over" ]; do
  why=$(trouble)
  if [ -z "$why" ]; then sleep 1; elif [ ! -e "$keep/over" ]; then echo "$why" >"$keep/over"; fi
done
[ -n "$why" ] || [ -e "$keep/detached" ] || exit 0 # whoever ended it is undoing it
# The undo of a disk that had to be detached waits for the peer, however long that takes.
while [ -e "$keep/undo" ] && ! { sh "$keep/undo" && sh "$keep/undone"; } >/dev/null 2>&1; do sleep 2; done
