#!/bin/sh
# disconnect: cuts a resource from its peers by command.
. ./resource.sh

apply() {
  remember
  begin
  drbdadm disconnect "$res" || no "$res does not disconnect"
}

confirm() {
  for c in $(values connection connection); do
    [ "$c" = StandAlone ] || no "a connection of $res is $c"
  done
  n=$(links)
  [ "$n" = 0 ] || no "$n TCP connections of $res still stand"
  say "$res is StandAlone, and it has no TCP connection"
}
