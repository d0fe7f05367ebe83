#!/bin/sh
# boot: what a node's next boot would leave to a person.
. ../../foundation/node_scripts/any_drbd.sh
. ../../foundation/node_scripts/engines.sh

# A key file, a script, a TPM or Clevis unlocks a disk without a person.
locked_disks() {
  [ -s /etc/crypttab ] || return 0
  ! command -v clevis-luks-unlock >/dev/null || return 0
  table=$(cat /etc/crypttab) || return 1
  printf '%s\n' "$table" | while read -r name _ key options; do
    case $name in '' | '#'*) continue ;; esac
    case $key in '' | none | -) ;; *) continue ;; esac
    case $options in
      *keyscript=* | *tpm2-device=*) continue ;;
      *noauto*) [ -e "/dev/mapper/$name" ] || continue ;;
    esac
    [ -e "/etc/cryptsetup-keys.d/$name.key" ] || echo "$name"
  done
}

# Those that run, although they are not enabled and no other unit asks for them.
started_by_hand() { # UNIT...
  systemctl show -p Id,ActiveState,UnitFileState,WantedBy,RequiredBy,BoundBy,TriggeredBy "$@" |
    awk -v RS= -F '\n' '/ActiveState=active/ && /UnitFileState=disabled/ && !/By=[^\n]/ {
      for (i = 1; i <= NF; i++) if (sub(/^Id=/, "", $i)) print $i
    }'
}

# Owners also start DRBD from units and scripts of their own.
nothing_starts_drbd() {
  [ -z "$(managers)" ] && [ ! -d /var/lib/linstor.d ] || return 1
  [ "$(systemctl show -p UnitFileState drbd.service)" = UnitFileState=disabled ] || return 1
  every_resource | grep -q '^exists resource' || return 1
  ! grep -Rqsi drbd /etc/systemd/system /etc/rc.local /etc/cron.d /var/spool/cron
}

disabled_units() {
  set -- ssh sshd k3s k3s-agent rke2-server rke2-agent kubelet drbd-reactor pacemaker corosync \
    corosync-qnetd linstor-satellite keepalived tailscaled 'wg-quick@*'
  # On a node with data, these may be meant to follow the volume.
  has_drbd || set -- "$@" haproxy nginx caddy traefik
  started_by_hand "$@"
  if has_drbd && nothing_starts_drbd; then echo drbd.service; fi
}

disabled_service() { # UNITS VOLUME...
  boot_units=$1
  shift
  # shellcheck disable=SC2086 # a list
  [ -n "$(managers)" ] || is_active keepalived || started_by_hand $boot_units "$@"
}
