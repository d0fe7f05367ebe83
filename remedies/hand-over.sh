# shellcheck shell=sh
# For the steps that take DRBD and the volume away from systemd, and give them to a manager with a watchdog.

good_copies() { drbdadm dstate "$resource" | grep -o UpToDate | wc -l; }

can_hand_over() {
  [ "$(drbdadm sh-resources | wc -w)" = 1 ] || die "DRBD has further resources here, which this step would stop"
  [ "$node" != "$primary" ] || [ -e "$kept/units" ] || [ "$(good_copies)" -ge 2 ] || die "both copies must be UpToDate"
  [ -c /dev/watchdog0 ] || modprobe --dry-run softdog || die "there is no watchdog"
  can_adjust
  can_unmount "$volume"
}

# The mount, what promotes for it, and what starts DRBD for that.
starters() { # UNIT
  echo "$1"
  for required in $(systemctl show -p Requires --value "$1"); do
    case $required in systemd-*) ;; *.service) starters "$required" ;; esac
  done
}

hand_over() {
  mkdir -p "$kept"
  at_boot=$(starters "$mount_unit"; echo drbd.service)
  [ -e "$kept/units" ] || for unit in $at_boot; do
    [ "$(systemctl is-enabled "$unit" 2>/dev/null)" != enabled ] || echo "$unit"
  done >"$kept/units"
  # shellcheck disable=SC2016 # awk's
  ! findmnt --fstab "$volume" >/dev/null ||
    edit /etc/fstab awk -v at="$volume" '$2 == at && $4 !~ /noauto/ {$4 = $4 ",noauto"} 1'
  for unit in $at_boot; do systemctl stop "$unit"; done
  xargs -r systemctl -q disable <"$kept/units"
  drbdadm down "$resource"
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

find_watchdog() {
  if [ ! -c /dev/watchdog0 ]; then
    echo softdog | put /etc/modules-load.d/softdog.conf
    # Some kernels cannot stop it by default, and would reset a node that has left in good order.
    echo 'options softdog nowayout=0' | put /etc/modprobe.d/softdog.conf
    modprobe softdog
    echo "$node has no hardware watchdog: softdog cannot reset a kernel that hangs" >&2
  fi
  for device in /dev/watchdog?; do [ ! -c "$device" ] || { echo "$device"; return; }; done
  die "there is no watchdog"
}

hand_back() {
  # Not waited for: DRBD waits for its peer, whose turn may come next.
  xargs -r systemctl -q enable --now --no-block <"$kept/units"
  rm "$kept/units"
}
