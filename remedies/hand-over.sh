# shellcheck shell=sh
# For the steps that take DRBD and the volume away from systemd, and give them to a manager with a watchdog.

good_copies() { drbdadm dstate "$resource" | grep -o UpToDate | wc -l; }

# Whether the manager has the volume already, so that only its files change.
changes_live() { is_renewal && [ -e "$kept/units" ]; }

can_hand_over() {
  need_debian
  need_host_names
  [ "$action" != prepare ] || [ -x /usr/local/sbin/pod-volumes ] ||
    die "take or renew the step pod-follows-volume first"
  ! changes_live || return 0
  [ "$(drbdadm sh-resources | wc -w)" = 1 ] || die "DRBD has further resources here, which this step would stop"
  [ "$node" != "$primary" ] || [ -e "$kept/units" ] || [ "$(good_copies)" -ge 2 ] || die "both copies must be UpToDate"
  first_watchdog >/dev/null || modprobe --dry-run softdog || die "there is no watchdog"
  can_adjust
  can_unmount "$volume"
}

is_for_drbd() { # UNIT
  shown=$(systemctl show -p Id,ExecStart -- "$1") || die "systemd does not say what $1 runs"
  printf '%s\n' "$shown" | grep -qE '^Id=drbd|drbdadm|drbdsetup'
}

# Prints "ours UNIT" for the mount, what promotes for it, and what starts DRBD for that. Whatever else they require, such as a
# tunnel, is "needed UNIT": it must keep running.
starters() { # UNIT
  echo "ours $1"
  shown=$(systemctl show -p Requires --value -- "$1") || die "systemd does not say what $1 requires"
  for required in $shown; do
    case $required in
      systemd-*) ;;
      *.service) if is_for_drbd "$required"; then (starters "$required") || exit; else echo "needed $required"; fi ;;
    esac
  done
}
starters_of_kind() { listed=$(starters "$mount_unit") && printf '%s\n' "$listed" | sed -n "s/^$1 //p"; } # ours|needed
our_units() { starters_of_kind ours; }
needed_units() { starters_of_kind needed; }

take_from_systemd() {
  mkdir -p "$kept"
  at_boot=$(our_units && echo drbd.service)
  if [ ! -e "$kept/units" ]; then
    for unit in $at_boot; do ! is_enabled "$unit" || echo "$unit"; done >"$kept/units.new"
    mv "$kept/units.new" "$kept/units"
  fi
  # shellcheck disable=SC2016 # awk's
  ! findmnt --fstab "$volume" >/dev/null ||
    edit /etc/fstab awk -v at="$volume" '$2 == at && $4 !~ /noauto/ {$4 = $4 ",noauto"} 1'
  for unit in $at_boot; do systemctl stop "$unit"; done
  xargs -r systemctl -q disable <"$kept/units"
  drbdadm down "$resource"
}

hand_over() {
  changes_live || take_from_systemd
  put /usr/local/sbin/free-volume 755 <free-volume
  put /etc/systemd/system/free-volume.service <<END
[Unit]
Description=When stopped, ends the containers that keep DRBD from being demoted

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/usr/local/sbin/free-volume $(drbdadm sh-dev "$resource")
END
}

# That of Intel AMT only raises an alarm, and resets nothing.
first_watchdog() {
  for device in /dev/watchdog?; do
    [ -c "$device" ] || continue
    grep -qsx iamt_wdt "/sys/class/watchdog/${device##*/}/identity" || { echo "$device"; return; }
  done
  return 1
}

# Watchdogs are numbered as their drivers load, so AMT's may have another number after a boot.
link_watchdog() { # UNIT
  put /usr/local/sbin/link-watchdog 755 <<'END'
#!/bin/sh
# link-watchdog: gives a fixed name to the first watchdog that is not Intel AMT's.
for device in /dev/watchdog?; do
  [ -c "$device" ] || continue
  grep -qsx iamt_wdt "/sys/class/watchdog/${device##*/}/identity" ||
    exec ln -sfn "$device" /dev/resetting-watchdog
done
echo "there is no watchdog that resets this node" >&2
exit 1
END
  printf '[Service]\nExecStartPre=/usr/local/sbin/link-watchdog\n' |
    put "/etc/systemd/system/$1.d/watchdog-link.conf"
  /usr/local/sbin/link-watchdog
}

find_watchdog() { # UNIT: the one that will feed it
  if ! first_watchdog >/dev/null || [ -d /sys/module/softdog ]; then
    # Unlike modules-load.d, this works where a kernel package has put watchdogs on a blacklist.
    printf '[Service]\nExecStartPre=/sbin/modprobe softdog\n' | put "/etc/systemd/system/$1.d/softdog.conf"
    # Some kernels cannot stop it by default, and would reset a node that has left in good order.
    echo 'options softdog nowayout=0' | put /etc/modprobe.d/softdog.conf
    modprobe softdog
    echo "$node has no hardware watchdog: softdog cannot reset a kernel that hangs" >&2
  fi
  first=$(first_watchdog) || die "there is no watchdog"
  grep -qsx iamt_wdt /sys/class/watchdog/*/identity || { echo "$first"; return; }
  link_watchdog "$1"
  echo /dev/resetting-watchdog
}

other_copy() { if [ "$node" = "$standby" ]; then echo "$primary"; else echo "$standby"; fi; }
put_failback() { # COMMAND: moves the volume from this node to the other one
  put /usr/local/sbin/fail-back 755 <<END
#!/bin/sh
# fail-back: moves the service back to $(other_copy). Users are cut off meanwhile, so choose when.
set -e
[ "\${1:-$primary}" = "$(other_copy)" ] || { echo "run fail-back on $(other_copy)" >&2; exit 64; }
drbdadm role $resource | grep -q '^Primary' || { echo "$node is not Primary: nothing to do"; exit; }
[ "\$(drbdadm dstate $resource | grep -o UpToDate | wc -l)" -ge 2 ] ||
  { echo "$(other_copy) does not have all data yet" >&2; exit 1; }
$1
END
}

hand_back() {
  # The manager has announced its unmount, and systemd will announce no mount.
  [ ! -x /usr/local/sbin/pod-volumes ] || /usr/local/sbin/pod-volumes starting "$volume"
  # One that somebody has started meanwhile still counts as active, although the manager has taken DRBD down.
  mountpoint -q "$volume" || our_units | xargs -d '\n' systemctl stop
  # Not waited for: DRBD waits for its peer, whose turn may come next.
  xargs -r systemctl -q enable --now --no-block <"$kept/units"
  rm "$kept/units"
}
