#!/bin/sh
# engines: the containers of Docker and Podman, for containers.h. Only some fields are asked for, because others hold secrets.
. ./sections.sh

ask_engine() { timeout $((10 * time_scale)) $sudo "$@"; }
inspect_all() { # ENGINE FORMAT
  ids=$(ask_engine "$1" ps -aq) || return 1
  # shellcheck disable=SC2086 # a list
  [ -z "$ids" ] || ask_engine "$1" container inspect --format "$2" $ids
}
list_containers() { # ENGINE
  labels=
  for label in project project.working_dir project.config_files project.environment_file service; do
    labels="$labels\"com.docker.compose.$label\": {{json (index .Config.Labels \"com.docker.compose.$label\")}}, "
  done
  inspect_all "$1" '[{"Name": {{json .Name}}, "State": {"Running": {{.State.Running}} }, "Mounts": {{json .Mounts}}, '\
'"HostConfig": {"RestartPolicy": {{json .HostConfig.RestartPolicy}} }, "Config": {"Labels": {'"$labels"\
'"PODMAN_SYSTEMD_UNIT": {{json (index .Config.Labels "PODMAN_SYSTEMD_UNIT")}} } } }]'
}
# "/srv/cloud /var/lib/docker/volumes/data/_data": where the file system of a source is mounted. A link or a named volume hides that.
source_places() { # ENGINE
  inspect_all "$1" '{{range .Mounts}}{{println .Source}}{{end}}' | grep '^/' | sort -u | while read -r source; do
    device=$(findmnt -nfv -o SOURCE -T "$source") && echo "$(findmnt -nf -o TARGET -S "$device") $source"
  done
  true
}
lost_compose_folders() { # ENGINE
  inspect_all "$1" '{{index .Config.Labels "com.docker.compose.project.working_dir"}}' |
    grep '^/' | sort -u | while read -r folder; do [ -d "$folder" ] || echo "$folder"; done
}
compose_command() { # ENGINE
  if ask_engine "$1" compose version 2>/dev/null | grep -qi compose; then echo "$1 compose"
  elif command -v "$1-compose" >/dev/null; then echo "$1-compose"; fi
}
# "never" if the unit that restarts containers does not start at boot; otherwise the units and paths that it waits for.
boot_conditions() { # ENGINE
  starter=docker.service
  [ "$1" = docker ] || starter=podman-restart.service
  if [ "$(systemctl is-enabled $starter)" = disabled ] && [ "$1:$(systemctl is-enabled docker.socket)" != docker:enabled ]; then echo never
  else systemctl show -p Requires,BindsTo,RequiresMountsFor --value $starter || true; fi
}
is_active() { [ "$(systemctl is-active "$1" 2>/dev/null)" = active ]; }
has_engine() { # ENGINE
  command -v "$1" >/dev/null || return 1
  [ "$1" = docker ] || return 0
  # A question would wake a stopped daemon through its socket, and that would start containers. Podman can pose as Docker.
  { is_active docker.service || is_active snap.docker.dockerd.service; } && ! docker --version 2>&1 | grep -qi podman
}

tell_containers() {
  for engine in docker podman; do
    has_engine $engine || continue
    tell $engine-containers list_containers $engine
    tell $engine-places source_places $engine
    tell $engine-compose compose_command $engine
    tell $engine-lost-folders lost_compose_folders $engine
    tell $engine-boot boot_conditions $engine
  done
}
