#!/bin/sh
# cluster_lock: take, put off or give back the lock that a node holds.

# $1 take | put-off | release; $2 owner; $3 seconds. flock: two harnesses may ask at the same
# moment.
export LC_ALL=C
. ../../foundation/node_scripts/checked.sh
main() {
  umask 077
  mkdir -p /run/ernstfall-lock || exit 1
  exec 9>/run/ernstfall-lock/mutex && timeout 10 flock 9 || exit 1 # the flock of BusyBox has no time limit
  now=$(cut -d. -f1 /proc/uptime)
  until=0 owner=
  [ ! -e /run/ernstfall-lock/owner ] || read -r until owner </run/ernstfall-lock/owner
  if [ "$owner" != "$2" ] && [ "$now" -lt "${until:-0}" ]; then
    [ "$1" != release ] || exit 0
    echo "in use by $owner, for at most $((until - now)) s more" >&2
    exit 3
  fi
  if [ "$1" = release ]; then rm -rf /run/ernstfall-lock; exit 0; fi
  printf '%s %s\n' "$((now + $3))" "$2" >/run/ernstfall-lock/owner.new && mv /run/ernstfall-lock/owner.new /run/ernstfall-lock/owner
}
main "$@" </dev/null
