#!/bin/sh
# ernstfall runs a command here, until it ends or nobody listens to it any more.
# $1 mark; $2 bytes of its input, or "kept" for all that comes while the channel is open; the rest: the command.
mark=$1 input=$2
shift 2
echo "$mark"
echo "$mark" >&2
exec 3<&0 4>&2 2>/dev/null # a shell has a word of its own for each command that is killed
{
  {
    case $input in
      0) ;;
      kept) cat ;;
      *) head -c "$input" ;;
    esac <&3
    exec >/dev/null 4>&-
    # The channel's input ends with the channel. This session is ours alone: whoever is in its group belongs to the command.
    while read -r _; do :; done <&3
    kill -TERM "-$$"
  } &
} | { exec "$@" 2>&4 3<&- 4>&-; }
status=$?
echo "$mark $status"
echo "$mark $status" >&4
kill -TERM "-$$"
