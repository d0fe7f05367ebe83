# programs: keeps programs in the lab's cache, as folders to lay over the nodes' image.
# shellcheck shell=bash
cache=${XDG_CACHE_HOME:-$HOME/.cache}/ernstfall/kubernetes

# Prints the folder and exits if it is there. Otherwise sets $part, whose `root` the caller fills.
begin_folder() { # HASH
  folder=$cache/${1:0:16}
  if [ -e "$folder/complete" ]; then printf '%s\n' "$folder/root"; exit; fi
  mkdir -p "$cache"
  exec 9>"$cache/.${1:0:16}.lock"
  if ! flock -n 9; then
    echo "waiting: someone else is fetching Kubernetes" >&2
    flock 9
    if [ -e "$folder/complete" ]; then printf '%s\n' "$folder/root"; exit; fi
  fi
  began=$SECONDS
  part=$folder.part
  rm -rf "$part" "$folder"
  trap 'rm -rf "$part"' EXIT
  mkdir -p "$part/root/usr/local"/{bin,lib/kubernetes}
}

conda_client() { command -v micromamba || command -v mamba || command -v conda; }

from_conda_forge() { # WHAT PACKAGE...: into $part/packages
  MAMBA_ROOT_PREFIX=$part/client CONDA_PKGS_DIRS=$part/client/pkgs "$(conda_client)" create -y -q -p "$part/packages" \
    --override-channels -c conda-forge "${@:2}" >"$cache/fetch.log" 2>&1 9>&- && return
  tail -n 20 "$cache/fetch.log" >&2
  echo "$1 cannot be fetched; the whole log: $cache/fetch.log" >&2
  exit 1
}

finish_folder() { # WHAT
  rm -rf "$part"/{packages,client}
  # Read by ensure-image in place of half a gigabyte.
  printf '%s\n' "${folder##*/}" >"$part/digest"
  : >"$part/complete"
  mv "$part" "$folder"
  echo "programs of $1 there after $((SECONDS - began)) s" >&2
  printf '%s\n' "$folder/root"
}
