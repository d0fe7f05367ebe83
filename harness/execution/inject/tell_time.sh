#!/bin/sh
# tell_time: says the time for each line that it gets.

# bash tells the time without a process. Each answer begins with its question's number: one that
# comes too late must not be taken for the next one's.
LC_ALL=C; export LC_ALL
if bash -c '[ -n "$EPOCHREALTIME" ]' 2>/dev/null; then
  exec bash -c 'while read -r number; do echo "$number $EPOCHREALTIME"; done'
fi
while read -r number; do echo "$number $(date +%s.%N)"; done
