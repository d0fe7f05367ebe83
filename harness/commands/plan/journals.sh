#!/bin/sh
# journals: when this node booted and shut down, and when the resource $1 lost its peers, in seconds since 1970.
export LC_ALL=C
renice -n 10 -p $$ >/dev/null 2>&1
. ../../foundation/node_scripts/checked.sh
log() { must journalctl --quiet --no-pager --since=-730d "$@"; }

# Without the right to read the system's journal, a user would see only their own.
[ -n "$(log _PID=1 -n 1)" ] || exit 1
log -o short-unix | awk '{printf "first %d\n", $1; exit}'
date '+now %s'
# The journal has started; it has stopped; a shutdown was begun.
log -o export --output-fields=MESSAGE_ID MESSAGE_ID=f77379a8490b408bbe5f6940505a777b \
  MESSAGE_ID=d93fb3c9c24d451a97cea615ce59c00b MESSAGE_ID=98268866d1d54a499c4e98921d93bc40 | awk -F = '
    $1 == "__REALTIME_TIMESTAMP" {at = substr($2, 1, length($2) - 6)}
    $1 == "_BOOT_ID" {boot = $2}
    $1 == "MESSAGE_ID" {id = $2}
    $0 == "" {print id ~ /^f773/ ? "up" : "down", at, boot}'
[ -z "${1:-}" ] || log -o short-unix _TRANSPORT=kernel | awk -v resource="$1" '
  $4 != "drbd" || ($5 != resource && $5 != resource ":") {next}
  {peer = $5 == resource ? substr($6, 1, length($6) - 1) : "-"}
  / conn\( [A-Za-z]+ -> (NetworkFailure|Timeout|BrokenPipe) / {printf "lost %d %s\n", $1, peer}
  / conn\( (WFConnection -> WFReportParams|Connecting -> Connected) / {printf "back %d %s\n", $1, peer}'
fail_if_any_has
echo end
