#!/bin/sh
# entry: where the entry point sends users, and which of the addresses in the arguments it reaches.
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/backends.sh

# The status 2 is also that of a user who may not ping, which says nothing about the network.
answer_of() { # ADDRESS
  if printed=$(ping -c 1 -W 1 "$1" 2>&1 || ping -c 1 -W 2 "$1" 2>&1); then
    echo "$1 yes"
    return
  fi
  case $printed in
    *'packet loss'* | *nreachable* | *'No route'* | *'Invalid argument'*) echo "$1 no" ;;
  esac
}
pings() { # ADDRESS...
  for address; do answer_of "$address" & done
  wait
}

tell backends backends
tell pings pings "$@"
whole
