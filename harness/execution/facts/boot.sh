#!/bin/sh
# boot: what a node's next boot or hang would leave to a person.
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

# Owners also start DRBD from units and scripts of their own. The units that drbd-utils enables by
# itself start no resource, and drbd@NAME.target starts only one.
own_file_starts_drbd() {
  grep -Rlsi drbd /etc/systemd/system/ /etc/rc.local /etc/cron.d /var/spool/cron |
    grep -Eqv '/drbd(-configured[.]target|-graceful-[a-z]*[.]service|@[^/]*[.]target)$'
}
is_wanted() { # UNIT
  for link in /etc/systemd/system/*.wants/"$1" /etc/systemd/system/*.requires/"$1"; do
    [ ! -e "$link" ] || return 0
  done
  return 1
}
disabled_drbd_units() {
  [ -z "$(managers)" ] && [ ! -d /var/lib/linstor.d ] || return 0
  [ "$(systemctl show -p UnitFileState drbd.service)" = UnitFileState=disabled ] || return 0
  ! own_file_starts_drbd || return 0
  resources=$(every_resource) || return 1
  has_targets=
  set --
  for name in $(printf '%s\n' "$resources" | sed -n 's/^exists resource name:\([^ ]*\).*/\1/p'); do
    target=drbd@$(systemd-escape "$name").target
    if is_wanted "$target" || is_wanted "drbd@$name.target"; then
      has_targets=yes
    else
      set -- "$@" "$target"
    fi
  done
  [ $# -gt 0 ] || return 0
  if [ -n "$has_targets" ]; then printf '%s\n' "$@"; else echo drbd.service; fi
}

disabled_units() {
  set -- ssh sshd k3s k3s-agent rke2-server rke2-agent kubelet drbd-reactor pacemaker corosync \
    corosync-qnetd linstor-satellite keepalived tailscaled 'wg-quick@*'
  # On a node with data, these may be meant to follow the volume.
  has_drbd || set -- "$@" haproxy nginx caddy traefik
  started_by_hand "$@"
  ! has_drbd || disabled_drbd_units
}

# Those with "noauto" in fstab, or with no entry at all, which no unit asks for.
mounted_by_hand() { # VOLUME...
  systemctl show -p Id,ActiveState,UnitFileState,WantedBy,RequiredBy,BoundBy,TriggeredBy "$@" |
    awk -v RS= -F '\n' '/ActiveState=active/ && /UnitFileState=(generated)?(\n|$)/ && !/By=[^\n]/ {
      for (i = 1; i <= NF; i++) if (sub(/^Id=/, "", $i) && $i ~ /[.]mount$/) print $i
    }'
}

disabled_service() { # UNITS VOLUME...
  boot_units=$1
  shift
  [ -z "$(managers)" ] && ! is_active keepalived || return 0
  # shellcheck disable=SC2086 # a list
  started_by_hand $boot_units "$@" || return
  own_file_starts_drbd || mounted_by_hand "$@"
}

# A line for each: "active" or "inactive", after "alarm-" for that of Intel AMT, which resets
# nothing. "unread" where the kernel does not tell, and "slow" where feed-watchdog has said so.
watchdogs() {
  states=$(for device in /sys/class/watchdog/*; do
    [ -r "$device/state" ] || continue
    ! grep -qsx iamt_wdt "$device/identity" || printf alarm-
    cat "$device/state"
  done)
  if [ -n "$states" ]; then echo "$states"; elif [ -e /dev/watchdog ]; then echo unread; fi
  [ ! -e /run/feed-watchdog.slow ] || echo slow
}
