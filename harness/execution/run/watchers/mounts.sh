#!/bin/sh
# mounts once|follow pod|unit|docker|podman NAMES VOLUME...: what off_volume says about the
# service, and "=" after each whole look. Which pods are the service's is not known here.
. ../../../foundation/node_scripts/off_volume.sh
. ./ticks.sh

how=$1 kind=$2 names=$3
shift 3
units=
[ "$kind" != unit ] || units=$names

# shellcheck disable=SC2086 # lists
look() { # VOLUME...
  found=
  for volume in "$@"; do
    lines=$(off_volume "$volume" $units) || return
    [ -n "$lines" ] || continue
    case $kind in
      pod | unit) own="^$kind " ;;
      *)
        # It also fails for a name that this node does not have.
        own=$(timeout 20 "$kind" container inspect --format '^container {{printf "%.12s" .Id}} ' \
          $names 2>/dev/null </dev/null) || [ $? != 124 ] || return
        ;;
    esac
    [ -n "$own" ] || continue
    printf '%s\n' "$lines" | grep -e "$own" && found=yes
  done
  echo '='
}

if [ "$how" = once ]; then
  # A process that ends meanwhile can spoil a look.
  look "$@" || look "$@"
  exit
fi

# Looks when containerd starts or ends a container, every 2 s after a find, and else every 10 s.
tasks=containerd/io.containerd.runtime.v2.task
known='' ticks_left=0
ticks | while read -r _; do
  now=
  for task in /run/k3s/"$tasks"/*/*/init.pid /run/"$tasks"/*/*/init.pid; do
    now="$now $task"
  done
  ticks_left=$((ticks_left - 1))
  [ "$now" != "$known" ] || [ "$ticks_left" -le 0 ] || continue
  known=$now
  ticks_left=4
  look "$@" && [ -z "$found" ] && ticks_left=20
done
