#!/bin/sh
# scope: which packets a network fault is about, and whom to ask for some of them.
. ../node.sh

# Our own address as the node sees it, or none; the node's SSH port; in, out or both; addresses, or any; ports, or any.
control=$1 port=$2 direction=$3 peers=$4 ports=$5

# Whom to ask for packets. For everyone: ourselves, else the router.
asked() {
  for peer in $peers; do
    if [ "$peer" != any ]; then echo "$peer"
    elif [ "$control" != none ] && [ "${control#fe80:}" = "$control" ]; then echo "$control"
    else
      { ip -o route show default; ip -6 -o route show default; } 2>/dev/null |
        awk '$2 == "via" {print $3 ($3 ~ /^fe80:/ ? "%" $5 : ""); exit}'
    fi
  done
}
