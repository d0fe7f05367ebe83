#!/bin/sh
# second_primary: a Secondary is cut off and made Primary; the way back throws away what it wrote.
. ./resource.sh
. ../direct_io.sh

ready() {
  drbd_ready
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here; name the Secondary: what is written there is thrown away afterwards"
  case $(values connection role) in *Primary*) ;; *) no "the peer of $res is not Primary: there would be no second one" ;; esac
  below=$(must_say drbdadm sh-ll-dev "$res" | head -n 1)
  [ ! -b "$below" ] || need_direct_read "$below"
}

# $2: yes when the data is outdated first, so that only force helps. A write, of what is there
# already, is what makes the two histories differ for DRBD.
apply() {
  remember
  begin
  drbdadm disconnect "$res" || no "$res does not disconnect"
  touch "$keep/promoted" && sync "$keep/promoted"
  if [ "$2" = yes ]; then
    drbdadm outdate "$res" || no "$res cannot be outdated"
    ! must_unless 'State change failed' drbdadm primary "$res" ||
      no "$res could be promoted without force"
    drbdadm primary --force "$res" || no "$res cannot be promoted by force"
  else
    drbdadm primary "$res" || no "$res cannot be promoted"
  fi
  dev=$(must_say drbdadm sh-dev "$res" | head -n 1)
  "$dd" if="$dev" of="$keep/block" bs=4096 count=1 iflag=direct status=none &&
    "$dd" if="$keep/block" of="$dev" bs=4096 count=1 oflag=direct conv=notrunc,fsync status=none ||
    no "$dev cannot be written"
}

confirm() {
  [ "$(values resource role)" = Primary ] || no "$res is $(values resource role) here"
  n=$(links)
  [ "$n" = 0 ] || no "$n TCP connections of $res still stand"
  dev=$(must_say drbdadm sh-dev "$res" | head -n 1)
  [ -s "$keep/block" ] || no "nothing was written here yet"
  "$dd" if="$keep/block" of="$dev" bs=4096 count=1 oflag=direct conv=notrunc,fsync status=none || no "$dev cannot be written"
  say "$res is Primary and cut off, and $dev takes writes"
}

undo() {
  [ -e "$keep/was" ] || exit 0
  if [ -e "$keep/promoted" ]; then
    if [ "$(values resource role)" = Primary ]; then
      drbdadm secondary "$res" || no "$res is in use here; what uses it has to end first"
    fi
    case $(values connection connection) in
      Connected) ;;
      StandAlone|'') drbdadm connect --discard-my-data "$res" || no "$res does not connect" ;;
      *) drbdadm disconnect "$res" && drbdadm connect --discard-my-data "$res" || no "$res does not connect again" ;;
    esac
  fi
  [ -e "$keep/promoted" ] || put_back
}

undone() {
  [ "$(values resource role)" = Secondary ] || no "$res is $(values resource role) here"
  is_whole
}

peer_is_primary() {
  [ "$(values resource role)" = Primary ] || no "$res is $(values resource role)"
  case $(values connection connection) in *Connected*) no "$res is connected" ;; esac
  say "$res is Primary and alone"
}

# The other side gives up when both meet without the word who discards: after a reboot of this
# node.
undo_on_peer() {
  [ "$(values connection connection)" = StandAlone ] || exit 0
  drbdadm connect "$res" || no "$res does not connect"
}
