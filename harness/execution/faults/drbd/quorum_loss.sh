#!/bin/sh
# quorum_loss: cuts a resource off from every member of its quorum.
. ./resource.sh

option() { must_say drbdsetup show "$res" --json --show-defaults | sed -n "s/.*\"$1\": \"\([^\"]*\)\".*/\1/p" | head -n 1; }
peers() { # yes, or no: the node ids of those that are diskless on purpose, or of the others
  events | awk -v client="peer-client:$1" '$2 == "peer-device" {
    for (i = 3; i <= NF; ++i) { if (index($i, "peer-node-id:") == 1) id = substr($i, 14); if ($i == client) print id } }' | sort -u
}

ready() {
  drbd_ready
  need timeout coreutils
  has=$(values device quorum)
  [ -n "$has" ] || no "DRBD $(sed -n 's/^version: \([^ ]*\).*/\1/p' /proc/drbd) here knows no quorum: that needs the kernel module of DRBD 9, whatever the version of drbd-utils"
  how=$(option quorum)
  case $how in
    ''|off) no "$res runs with quorum off: it goes on writing whoever is away" ;;
    1) no "$res runs with quorum 1: a node that is alone has it" ;;
  esac
  for q in $has; do [ "$q" = yes ] || no "$res has no quorum here already"; done
  for s in $(values resource suspended); do [ "$s" = no ] || no "the I/O of $res is suspended already: $s"; done
  [ -n "$(peers no)" ] || no "no peer of $res has a disk: none of them can take this node's quorum away"
}

apply() {
  remember
  option on-no-quorum >"$keep/policy"
  peers yes >"$keep/peers"
  peers no >>"$keep/peers"
  begin
  for id in $(cat "$keep/peers"); do
    timeout $((20 * time_scale)) drbdsetup disconnect "$res" "$id" --force=yes || no "$res does not disconnect from node $id"
  done
}

confirm() {
  has=$(values device quorum)
  [ -n "$has" ] || no "DRBD has no device of $res"
  for q in $has; do [ "$q" = no ] || no "$res still has quorum here"; done
  n=$(links)
  [ "$n" = 0 ] || no "$n TCP connections of $res still stand"
  policy=$(cat "$keep/policy")
  if [ "$policy" = suspend-io ] && [ "$(values resource role)" = Primary ]; then
    case $(values resource suspended) in *quorum*) ;; *) no "$res is Primary without quorum, and its I/O is not suspended: $(values resource suspended)" ;; esac
  fi
  say "$res has no quorum, and no TCP connection; on-no-quorum is $policy"
}

# What DRBD did for want of quorum has to be over as well. Not looked at is a file system that gave up
# when its writes failed: it takes none until somebody mounts it again, however long one waits here. The
# comparison of the node with its state before finds it.
undone() {
  t=$(trouble may-resync)
  case $t in
    *StandAlone*) no "$res: $t; a node that was Primary has to be demoted (drbdadm secondary $res) when a peer was promoted meanwhile" ;;
    '') ;;
    *) no "$res: $t" ;;
  esac
  for q in $(values device quorum); do [ "$q" = yes ] || no "$res has no quorum"; done
  for s in $(values resource suspended); do [ "$s" = no ] || no "the I/O of $res is still suspended: $s"; done
  for f in $(values resource force-io-failures); do [ "$f" = no ] || no "$res still fails all I/O, until the last program closes it"; done
  is_catching_up
}
