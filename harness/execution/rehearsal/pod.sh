#!/bin/sh
# pod: reads the service's containers where they run, and sets them up again on the standby. Kubernetes never hears of them,
# so it sends no user there, and the dead-man needs no API to remove them.
. ./engine.sh
. ../../foundation/node_scripts/containerd.sh
. ../../foundation/node_scripts/containers.sh

# What the runtime was given for each container, one JSON object a line. It holds the pod's secrets.
container_configs() { # NODE NAMESPACE SELECTOR
  for id in $(containers_here "$@"); do
    cat /run/containerd/*.task/k8s.io/"$id"/config.json /run/*/containerd/*.task/k8s.io/"$id"/config.json 2>/dev/null | tr -d '\n'
    echo
  done | grep . || no "containerd runs no container of a pod $3 here, or the Kubernetes API does not answer"
}

pack() { # KIND SOURCE
  kib=$(timeout $((20 * time_scale)) du -sk --exclude='*.log' "$2" | cut -f 1)
  [ -n "$kib" ] && [ "$kib" -le 8192 ] || no "the pod's volume $2 lies outside $mount, and holds more than 8 MiB"
  say "$1 $(tar -C "${2%/*}" --numeric-owner --exclude='*.pid' --exclude='*.log' -c "./${2##*/}" 2>/dev/null | base64 -w 0)"
}
# For each source of a mount: "path PATH" on any node, "files TAR" for what the kubelet made for this pod, or "claim TAR" for
# another volume, which a standby has not mounted.
describe_sources() { # MOUNT SOURCE...
  mount=$(readlink -f "$1")
  shift
  for source; do
    source=$(readlink -m "$source")
    if [ "$(stat -c %d "$source")" = "$(stat -c %d "$mount")" ]; then
      within=$(findmnt -nf -o FSROOT -T "$source")/${source#"$(findmnt -nf -o TARGET -T "$source")"}
      say "path $mount/${within#"$(findmnt -nf -o FSROOT -T "$mount")"}"
      continue
    fi
    case $source in
      */pods/*/volumes/*~csi/* | */pods/*/volumes/*~nfs/* | */pods/*/volumes/*~local-volume/*) pack claim "$source" ;;
      */volumes/*/_data) pack claim "$source" ;;
      */pods/*-*-*/* | */sandboxes/* | */containers/*/hosts | */containers/*/hostname | */containers/*/resolv.conf | *-containers/*/userdata/*)
        pack files "$source" ;;
      *) case $(findmnt -nfv -o SOURCE -T "$source") in /dev/drbd* | *:/* | //*) pack claim "$source" ;; *) say "path $source" ;; esac ;;
    esac
  done
}

runtime_program() { # NAME PACKAGE
  (PATH=$(runtime_path); need "$@"; command -v "$1")
}
# Kept for the undo.
find_runtime() {
  [ ! -e "$keep/ctr" ] || return 0
  runc=$(runtime_program runc runc) && ctr=$(runtime_program ctr containerd) || exit
  ln -sf "$runc" "$keep/runc"
  socket=$(containerd_socket)
  say "exec timeout --foreground \${ctr_max:-$((20 * time_scale))} '$ctr' --address $socket --namespace \${ctr_space:-k8s.io} \"\$@\"" >"$keep/ctr"
}
has_image() { # NAME
  images=$(sh "$keep/ctr" images list --quiet) || no "containerd does not answer"
  say "$images" | grep -qxF "$1"
}
# Prints nothing for an image that is not here. It needs no copy, so the Primary can be asked too.
image_identity() { # NAME, or "ENGINE NAME"
  case $1 in *' '*)
    inspect "${1% *}" image "${1#* }" '{{.Id}}'
    return ;;
  esac
  keep=$(mktemp -d) || exit
  trap 'rm -r "$keep"; fail_if_any_has' EXIT
  find_runtime
  digest_of "$1"
}
digest_of() { sh "$keep/ctr" images list | awk -v name="$1" '$1 == name {print $3}'; }
# Once for all containers that use it. One that a trial has fetched is known by its digest, in a namespace of our own.
mount_image() { # NAME, or "ENGINE NAME": sets $image
  case $1 in *' '*)
    runc=$(command -v runc || command -v crun) || no "neither runc nor crun is installed here"
    ln -sf "$runc" "$keep/runc"
    unpack_image "${1% *}" "${1#* }"
    return ;;
  esac
  find_runtime
  image=$room/image-$(say "$1" | sha256sum | cut -c 1-16)
  if grep -qsxF "$1" "$keep/fetched"; then export ctr_space="$mark"; fi
  [ ! -d "$image" ] || return 0
  has_image "$1" || no "the image $1 is not here, so a failover would have to pull it first"
  mkdir "$image"
  say "$image" >>"$keep/images" && sync "$keep/images" "$keep/ctr" || no "$keep takes no writes"
  sh "$keep/ctr" images mount "$1" "$image" >/dev/null || no "the image $1 cannot be mounted"
}
# As describe_sources printed it, or "volume NAME/SUBPATH" of an upgrade trial.
place_source() { # SOURCE LINK
  local found=${1#* } top
  case $1 in
    files* | claim*)
      mkdir "$2.files"
      say "$found" | base64 -d | tar -C "$2.files" --numeric-owner -xm || no "the pod's files cannot be unpacked"
      found=$(find "$2.files" -mindepth 1 -maxdepth 1)
      if [ -e "$room/hosts" ] && [ -f "$found" ] && [ ! -L "$found" ]; then
        case ${found##*/} in etc-hosts | hosts) cat "$room/hosts" >>"$found" ;; esac
      fi ;;
    volume*)
      top=$(readlink -m "$room/volumes/${found%%/*}") found=$(readlink -m "$room/volumes/$found")
      case $top:$found/ in "$room"/*:"$top"/*) ;; *) no "a link leads out of the $1" ;; esac
      [ -e "$found" ] || install -d -m "$(stat -c %a "$top")" "$found" ;;
    # Resolved inside the overlay: an absolute link would lead out of it.
    *) found=$root$(chroot "$root" readlink -e "$found" || defect "the pod mounts $found, which is missing here") || exit ;;
  esac
  ln -s "$found" "$2"
}
prepare_container() { # MOUNT NUMBER IMAGE CONFIG SOURCE...: the config expects source N at mounts/N of its bundle
  make_sandbox "$1"
  bundle=$room/bundle-$2 name=$prefix$2
  mount_image "$3"
  mkdir -p "$bundle/mounts"
  overlay "$image" "$bundle/rootfs" || no "the image $3 cannot be mounted"
  say "$4" >"$bundle/config.json"
  shift 4
  number=0
  for source; do
    place_source "$source" "$bundle/mounts/$number"
    number=$((number + 1))
  done
  say "ExecStart=$keep/runc --root $room/containers run --bundle $bundle $name" | write_unit "$name.service" ''
}
