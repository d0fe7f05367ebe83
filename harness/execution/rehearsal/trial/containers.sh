#!/bin/sh
# containers: what the kubelet would do for a pod: read objects, fetch images and make volumes.
# shellcheck source-path=SCRIPTDIR/..
. ../pod.sh
. ./versions.sh

get_objects() { # NAMESPACE WORDS...
  kube 20 get --ignore-not-found -o json -n "$@" || exit 1
}
describe_claim() { # MOUNT POD-UID VOLUME
  folder=$(findmnt -rn -o TARGET | grep -m 1 -E "/pods/$2/volumes/[^/]*/$3(/mount)?\$") || no "the volume $3 is not mounted on the Primary"
  describe_sources "$1" "$folder"
}

# From 85 % on the kubelet deletes unused images, and on a standby those are the ones that a failover needs.
has_disk_room() {
  for folder in "$kubernetes_data/agent/containerd" /var/lib/containerd /var/lib; do [ ! -d "$folder" ] || break; done
  [ $((100 * $(stat -f -c '%a / %b' "$folder"))) -ge 17 ]
}
find_registry_settings() { # sets $hosts
  for hosts in "$kubernetes_data/agent/etc/containerd/certs.d" /etc/containerd/certs.d; do [ ! -d "$hosts" ] || break; done
}
# Asks the registry for the manifest, and stores nothing. An answer that is not understood is left to the pull.
ask_registry() { # NAME
  find_registry_settings
  why=$(sh "$keep/ctr" content fetch-object --hosts-dir "$hosts" "$1" 2>&1 >/dev/null | tail -n 1)
  case $why in
    *'not found'*) no "$why; check the image's name and tag" ;;
    *denied* | *nauthorized* | *'authorization failed'*) no "$why; check the image's name. If the registry wants a login, pull the image on the standby yourself" ;;
    *'no such host'* | *'connection refused'*) no "$why; check the registry's name, and that the standby reaches it" ;;
  esac
}
# Kubernetes does not see our namespace, so no tag of its own moves.
pull() { # NAME
  full="the image would fill the standby's disk so far that the kubelet deletes other images"
  has_disk_room || no "$full"
  touch "$keep/fetched" && sync "$keep/fetched" "$keep/ctr" || no "$keep takes no writes"
  find_registry_settings
  ctr_max=0 sh "$keep/ctr" images pull --hosts-dir "$hosts" "$1" >/dev/null 2>"$room/pull-log" &
  while [ -d /proc/$! ]; do
    has_disk_room || { kill_tree $!; no "$full"; }
    sleep 0.3
  done
  wait $! || no "$(tail -n 1 "$room/pull-log")"
}
# Prints the name to use from now on, its digest, and this machine's architecture.
fetch_image() { # NAME REPOSITORY always|if-missing|never [look]: with "look", before there is a copy, it only fails as it would
  if [ "${4:-}" = look ]; then
    keep=$(mktemp -d) || exit
    trap 'rm -r "$keep"; fail_if_any_has' EXIT
  fi
  find_runtime
  name=$1
  if [ "$3" != always ] && has_image "$1"; then
    digest=$(digest_of "$1")
  elif [ "$3" = never ]; then
    no "the standby does not have $1, and its imagePullPolicy is Never; import the image there"
  elif [ "${4:-}" = look ]; then
    ask_registry "$1"
    return
  else
    export ctr_space="$mark"
    pull "$1"
    digest=$(digest_of "$1")
    name=$2@$digest
    has_image "$name" || sh "$keep/ctr" images tag "$1" "$name" >/dev/null || no "$1 has no digest"
    say "$name" >>"$keep/fetched"
  fi
  printf '%s\n' "$name" "$digest" "$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/; s/armv.*/arm/')"
}
image_blob() { # NAME DIGEST
  mount_image "$1"
  sh "$keep/ctr" content get "$2" || exit 1
}
image_accounts() { # NAME
  mount_image "$1"
  grep -hs : "$image/etc/passwd" "$image/etc/group" || true
}

# The source is one of describe_sources. A volume that is there already stays as the last version left it.
attach_volume() { # MOUNT NAME SOURCE HOST-PATH-TYPE [FS-GROUP]
  make_sandbox "$1"
  mkdir -p "$room/volumes"
  [ -L "$room/volumes/$2" ] || place_volume "$@"
  [ -z "${5:-}" ] || give_to_group "$room/volumes/$2/" "$5"
}
# As the kubelet does for `fsGroup`.
give_to_group() { # FOLDER GROUP
  chgrp -hR "$2" "$1" && chmod -R ug+rw "$1" && find "$1" -type d -exec chmod ug+x,g+s {} + || no "the volume cannot be given to the group $2"
}
place_volume() { # as attach_volume
  case $4:$3 in
    FileOrCreate:path*) chroot "$root" touch -a "${3#* }" ;;
    DirectoryOrCreate:path* | :path*) chroot "$root" mkdir -p "${3#* }" 2>/dev/null ;;
  esac
  place_source "$3" "$room/volumes/$2"
}
fill_volume() { # NAME FS-GROUP [PATH MODE BASE64]...
  folder=$room/volumes/$1 group=$2
  shift 2
  install -d -m 777 "$folder"
  while [ $# -gt 0 ]; do
    say "$3" | base64 -d | install -D -m "$2" /dev/stdin "$folder/$1" || no "$1 cannot be written"
    shift 3
  done
  [ -z "$group" ] || { chgrp -hR "$group" "$folder" && chmod -R g+r "$folder"; }
}

add_container() { # SIGNAL SECONDS target|other PROBES, then as for prepare_container
  stop="$1 $2" part=$3
  [ -z "$4" ] || (umask 077 && say "$4" >>"$room/probes")
  shift 4
  prepare_container "$@"
  say "$stop" >"$room/stop-$name.service"
  [ "$part" != target ] || say "$name.service" >"$room/target"
}
