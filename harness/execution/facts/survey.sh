#!/bin/sh
# survey: what a cluster file says of a node. Only reads.
. ../../foundation/node_scripts/sections.sh
. ../../foundation/node_scripts/backends.sh
. ../../foundation/node_scripts/secret.sh
. ../../foundation/node_scripts/lists.sh
. ../../foundation/node_scripts/any_drbd.sh
. ../../foundation/node_scripts/engines.sh
. ./holders.sh

# "192.0.2.11/24": on any interface. Left out is what changes by itself, and IPv6 that nothing new begins with, as keepalived
# adds it. A second address of a network may move to another node: it is said to be in none.
addresses() {
  said=$(never_silent ip -o addr show scope global) || return 1
  printf '%s\n' "$said" | awk '!/ (temporary|deprecated|tentative)[ \\]/ {if (/ secondary /) sub("/.*", "/32", $4); print $4}'
}
# Where this connection arrived.
reached() { echo "$SSH_CONNECTION" | cut -d ' ' -f 3; }
# Every resource as the files say, `common` included.
resources() {
  names=$($sudo drbdadm sh-resources) || return 1
  [ -n "$names" ] || return 0
  # shellcheck disable=SC2086 # names have no blanks
  said=$($sudo drbdadm --dry-run dump $names)
  [ -n "$said" ] && printf '%s\n' "$said" | without_secret
}
# "/dev/drbd0 /srv/cloud": mounted here, on DRBD itself or on what lies on it.
volumes() {
  which_on_drbd | sed -n 's/^yes //p' | while read -r replicated; do
    while read -r source target type rest; do
      [ "$source" != "$replicated" ] && [ "$type:${source%%/*}" != "zfs:$replicated" ] || echo "$source $target"
    done </proc/mounts
  done
}
# "/dev/mapper/files drbd0": the DRBD devices below those. Of a ZFS pool nothing is said.
devices_below() {
  volumes | while read -r source rest; do
    case $source in /dev/drbd[0-9]*) echo "${source#/dev/}" ;; *) lsblk -snro KNAME "$source" 2>/dev/null | grep '^drbd' ;; esac | sed "s|^|$source |"
  done | sort -u
}
# "/srv/cloud nfs-server.service": the units that have a file open there, or share it. A timer's job ends by itself.
volume_users() {
  volumes | while read -r source place; do
    {
      with_open_files "$place" |
        while read -r pid; do grep -o '/[^/]*[.]service' "/proc/$pid/cgroup" | sed -n '1s|/||p'; done
      ! grep -qsE "^${place}[/[:space:]]" /var/lib/nfs/etab || echo nfs-server.service
      ! grep -qsiE "^[[:space:]]*path[[:space:]]*=[[:space:]]*$place(/|[[:space:]]*\$)" /etc/samba/smb.conf || printf '%s\n' smbd.service smb.service
    } | sort -u | while read -r unit; do
      [ "$(systemctl is-active "$unit")" = active ] || continue
      case $(systemctl show -p TriggeredBy,Transient "$unit") in *.timer* | *Transient=yes*) ;; *) echo "$place $unit" ;; esac
    done
  done
  true
}
other_holders() {
  volumes | while read -r source place; do unmanaged_holders "$source" "$place"; done
  true
}
# "cloud r0": drbd-reactor's configurations, each with a resource that it promotes.
promoters() {
  grep -Hs '^ *\[promoter[.]resources[.]' /etc/drbd-reactor.d/*.toml | sed -E 's|^.*/(.*)[.]toml:.*resources[.]"?([^]"]*).*|\1 \2|'
}
# "cloud.service srv-cloud.mount /srv/files": the units and paths that each listener's unit needs.
needs() {
  must listeners | cut -d ' ' -f 2 | sort -u | grep '[.]service$' | while read -r unit; do
    echo "$unit $(systemctl show -p Requires,BindsTo,RequiresMountsFor --value "$unit" 2>/dev/null | tr '\n' ' ')"
  done
  true
}
# "srv-cloud.mount promote.service": the mount units that there are, each with the services that it starts.
mounts() {
  # With --type in place of the pattern, systemd would first work out the state of every unit.
  must_unless '' systemctl list-unit-files --no-legend --plain '*.mount' | while read -r unit rest; do
    case $unit in *@.mount) continue ;; esac
    echo "$unit $(systemctl show -p Requires --value -- "$unit" | tr ' ' '\n' | grep '[.]service$' | tr '\n' ' ')"
  done
}
# "443 nginx.service 0.0.0.0": who waits for users, or for Prometheus' questions, and at which of its addresses.
listeners() {
  said=$($sudo ss -Hltnp) || return 1
  printf '%s\n' "$said" | awk '{port = $4; sub(/.*:/, "", port); address = $4; sub(/:[^:]*$/, "", address); pid = $0; sub(/.*pid=/, "", pid); sub(/[^0-9].*/, "", pid)}
    port ~ /^(80|443|8080|8443|9090|9200)$/ {print port, pid, address}' | sort -u | while read -r port pid address; do
    echo "$port $(ps -o unit= -p "$pid" || echo -) $address"
  done
}
# Whom the certificate on port 443 is for. Whoever says nothing there has none; Debian's own, which waits to be replaced, is for nobody.
certificate_names() {
  address=$(ss -Hltn 'sport = :443' | awk '{sub(/:443$/, "", $4); print $4; exit}')
  case $address in '') return ;; '*' | 0.0.0.0 | '[::]') address=127.0.0.1 ;; esac
  served=$(timeout $((5 * time_scale)) openssl s_client -connect "$address:443" </dev/null | openssl x509)
  [ "$served" != "$(openssl x509 -in /etc/ssl/certs/ssl-cert-snakeoil.pem)" ] || return 0
  printf '%s\n' "$served" | openssl x509 -noout -ext subjectAltName | grep -o 'DNS:[^, ]*' | cut -c 5-
  true
}

tell name never_silent uname -n
tell addresses addresses
tell reached reached
! command -v drbdadm >/dev/null || tell resources resources
! has_drbd || tell events2 every_resource
[ -n "${ERNSTFALL_IN_DOCKER:-}" ] || tell managers managers
if command -v drbdadm >/dev/null; then
  tell volumes volumes
  tell devices-below devices_below
  tell promoters promoters
  tell other-holders other_holders
  tell_containers
  ! command -v systemctl >/dev/null || { tell mounts mounts; tell needs needs; tell volume-users volume_users; }
fi
tell backends backends
[ -n "${ERNSTFALL_IN_DOCKER:-}" ] || tell listeners listeners
! command -v openssl >/dev/null || tell certificate-names certificate_names
if has_key; then
  tell_cluster
  tell application-sets if_installed argoproj.io/v1alpha1/applicationsets
fi
whole
