#!/bin/sh
# inodes: empty files use up the inodes of a file system.
. ./mount.sh
. ../../../foundation/node_scripts/kubelet.sh

inode_limit() { kubelet_limit_on "$mount" inodes "$(stat -f -c %c "$mount")"; }

# $1 mount; $2 inodes that shall be left
ready() {
  mount_ready
  mount_writable
  need perl perl-base
  free=$(inodes_free)
  [ "$(stat -f -c %c "$mount")" -gt 0 ] || no "$mount ($fstype) has no fixed number of inodes"
  [ "$free" -gt $(($2 + 8)) ] || no "$mount has $free inodes left already, and $2 shall be: it is left as it is"
  [ $((free - $2)) -le 1000000 ] || no "$((free - $2)) files would have to be made; at most 1000000 are"
  [ "$(space_free)" -gt $(((free - $2) * 64)) ] || no "$mount has not the space for the names of $((free - $2)) files"
  tell_kubelet_limit "$2" "$(inode_limit)" inodes
}

# The loop asks again at its end, because others make and remove files meanwhile.
apply() {
  begin
  true >>"$keep/lock"
  folder=$mount/.ernstfall-$token
  mkdir -m 700 "$folder" || no "$folder cannot be made"
  round=0
  while more=$(($(inodes_free) - $2)); [ "$more" -gt 0 ] && [ $round -lt 5 ]; do
    perl -e 'my ($folder, $round, $n) = @ARGV;
      for my $i (1 .. $n) { my $f; open($f, ">", "$folder/$round.$i") or exit 1; close $f }' "$folder" $round "$more"
    round=$((round + 1))
  done
  [ "$(inodes_free)" -le $(($2 + 8)) ] || no "$(inodes_free) inodes are still free"
}

confirm() {
  [ -d "$mount/.ernstfall-$token" ] || no "$mount/.ernstfall-$token is not there"
  free=$(inodes_free)
  [ "$free" -le $(($2 + 8)) ] ||
    confirm_below_kubelet_limit "$free" "$(inode_limit)" inodes ||
    no "$free inodes are free, more than $2"
  if [ "$free" -ge 1000 ]; then say "statfs: $free inodes free"; exit 0; fi
  # One file more than there should be inodes for.
  why=$(perl -e 'my ($at, $n) = @ARGV;
    for my $i (1 .. $n) { my $f; open($f, ">", "$at.$i") or do { print "$!"; last }; close $f }
    unlink "$at.$_" for 1 .. $n' "$mount/.ernstfall-$token.probe" $((free + 9)))
  [ -n "$why" ] || no "$((free + 9)) more files could be made"
  case $why in
    *'No space left'*) say "statfs: $free inodes free; a new file beyond them: $why" ;;
    *) no "a new file fails, but otherwise: $why" ;;
  esac
}

undo() {
  mount_awaited
  rm -rf --one-file-system "$mount/.ernstfall-$token" "$mount/.ernstfall-$token.probe".*
  [ ! -e "$mount/.ernstfall-$token" ] || no "$mount/.ernstfall-$token cannot be removed"
}

undone() {
  mount_awaited
  for f in "$mount/.ernstfall-$token" "$mount/.ernstfall-$token.probe".*; do
    [ ! -e "$f" ] || no "$f is still there"
  done
  say "$(inodes_free) inodes free"
}
