#!/bin/sh
# moved_route: prints a line if this node asked its provider for the address in the last minutes.
. ../../../foundation/node_scripts/checked.sh

command -v journalctl >/dev/null || exit 0
must journalctl -q -u route-keeper --since=-310s -o cat |
  sed -n '/^asking the hoster for the route$/ { p; q; }'
