#!/bin/sh
# scope: which packets a network fault is about, and whom to ask for some of them.
. ../node.sh

# Our own address as the node sees it, or none; the node's SSH port; in, out or both; addresses, or any; ports, or any.
control=$1 port=$2 direction=$3 peers=$4 ports=$5

default_routes() {
  must ip -o route show default
  must_unless 'not supported' ip -6 -o route show default
}
# A peer may have addresses of a family that this node has not.
route_to() { # ADDRESS
  never_silent must_unless 'RTNETLINK answers' ip -o route get "${1%%%*}"
}
device_to() { route_to "$1" | sed -n 's/.* dev \([^ ]*\) .*/\1/p'; }

# Whom to ask for packets. For everyone: ourselves, else the router.
asked() {
  for peer in $peers; do
    if [ "$peer" != any ]; then echo "$peer"
    elif [ "$control" != none ] && [ "${control#fe80:}" = "$control" ]; then echo "$control"
    else
      default_routes | awk '$2 == "via" {print $3 ($3 ~ /^fe80:/ ? "%" $5 : ""); exit}'
    fi
  done
}
