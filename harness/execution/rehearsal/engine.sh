#!/bin/sh
# engine: the containers and images of Docker and Podman. The engine only hands them out: it never starts anything on the copy.
. ./service.sh

ask_engine() { timeout $((30 * time_scale)) "$@"; }
inspect() { ask_engine "$1" "$2" inspect ${4:+--format "$4"} -- "$3" || exit 1; } # ENGINE container|image NAME [FORMAT]

# The name of its image, and then what the runtime was given, which holds the container's secrets.
engine_config() { # ENGINE NAME
  said=$(inspect "$1" container "$2" '{{.Id}} {{.Config.Image}}') || exit
  id=${said% *}
  say "${said#* }"
  if [ "$1" = podman ]; then cat "$(inspect "$1" container "$2" '{{.OCIConfigPath}}')"
  else cat /run/containerd/*.task/moby*/"$id"/config.json /run/*docker/containerd/daemon/*.task/moby*/"$id"/config.json; fi 2>/dev/null |
    tr -d '\n' | grep . || no "the container $2 does not run here"
}

engine_has_image() { # ENGINE NAME
  ask_engine "$1" ps -q >/dev/null || no "$1 does not answer"
  ask_engine "$1" image inspect -- "$2" >/dev/null 2>&1
}
note_for_undo() { # FILE ENGINE NAME
  say "$2 $3" >>"$keep/$1" && sync "$keep/$1" || no "$keep takes no writes"
}
has_room_for() { [ $(($(stat -f -c '%a * %S - %b * %S / 10' "$keep"))) -gt "$1" ]; } # BYTES, and a tenth of the disk

# An export works with every storage driver. It goes to the disk, because the room is in memory.
unpack_image() { # ENGINE NAME: sets $image
  image=$keep/image-$(say "$2" | sha256sum | cut -c 1-16)
  [ ! -d "$image" ] || return 0
  engine_has_image "$1" "$2" || no "the image $2 is not here, so a failover would have to pull it first"
  has_room_for "$(inspect "$1" image "$2" '{{.Size}}')" || no "/var/lib has too little room to unpack the image $2"
  note_for_undo created "$1" "$mark"
  mkdir -m 755 "$image"
  ask_engine "$1" create --name "$mark" --network none --entrypoint /none -- "$2" >/dev/null &&
    { "$1" export "$mark" || : >"$image.failed"; } | tar -C "$image" --numeric-owner --xattrs --xattrs-include='security.capability' -xp &&
    [ ! -e "$image.failed" ] && ask_engine "$1" rm --volumes "$mark" >/dev/null || no "the image $2 cannot be unpacked"
}

# A tag that is here is not pulled again, because the next failover would then start the new version.
fetch_engine_image() { # ENGINE NAME: prints its description
  if ! engine_has_image "$1" "$2"; then
    note_for_undo pulled "$1" "$2"
    "$1" pull --quiet -- "$2" >/dev/null 2>"$room/pull-log" &
    while [ -d /proc/$! ]; do
      has_room_for 0 || { kill_tree $!; no "the image would fill the standby's disk"; }
      sleep 0.3
    done
    wait $! || no "$(tail -n 1 "$room/pull-log")"
  fi
  inspect "$1" image "$2"
}
