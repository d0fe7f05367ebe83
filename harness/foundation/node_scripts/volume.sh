#!/bin/sh
# volume: whether a mounted file system still takes writes. /proc/mounts goes on saying "rw" after a file system has aborted its
# journal: only a write tells.

# The file is removed before the flush, so that a power cut right after it cannot bring it back.
# Where I/O is suspended the write hangs and cannot be killed: it is waited for, and left. Its
# result goes through another file, because a pipe would have to be waited for as well.
refused_write() { # MOUNT SECONDS: why a block does not reach the volume; nothing when it does, or only space is missing
  local file="$1/.ernstfall-write-$$" said="/run/ernstfall-write-$$" tries=$(($2 * 10)) line why='' time ended
  command -v dd >/dev/null && : >"$said" && : >"$said.ended" || return 0
  (
    unset -f stat rm touch # these fail with the volume, which is the answer
    # The folder is the owner's: its time stays as it was.
    time=$(stat -c %y "$1")
    # Earlier ones too: a cluster manager that unmounts the volume may have killed their writer.
    { rm -f "$1"/.ernstfall-write-*; dd if=/dev/zero bs=4096 count=1 conv=fsync; } >"$file"
    ended=$?
    touch -d "$time" "$1" 2>/dev/null
    echo $ended >&3
  ) >"$said" 2>&1 3>"$said.ended" </dev/null &
  while [ ! -s "$said.ended" ] && [ "$tries" -gt 0 ]; do
    sleep 0.1
    tries=$((tries - 1))
  done
  if ! read -r ended 2>/dev/null <"$said.ended"; then
    echo "a write was not finished after $2 s"
  elif [ "$ended" != 0 ]; then
    while read -r line; do
      case $line in *' records '* | *' copied, '*) ;; *': '*) why=${line##*: }; break ;; esac
    done <"$said"
    case ${why:=the write has failed} in
      'No space left on device' | 'Disk quota exceeded') ;;
      'Operation not permitted' | 'Permission denied') ;; # of this folder, not of the volume
      *) echo "$why" ;;
    esac
  fi
  rm -f "$said" "$said.ended"
}
