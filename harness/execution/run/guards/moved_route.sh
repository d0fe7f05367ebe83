#!/bin/sh
# moved_route: prints a line if this node asked its provider for the address in the last minutes.

journalctl -q -u route-keeper --since=-310s -o cat 2>/dev/null |
  sed -n '/^asking the hoster for the route$/ { p; q; }'
