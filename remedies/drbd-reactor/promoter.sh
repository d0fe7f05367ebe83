#!/bin/sh
# Hands DRBD and the volume over to drbd-reactor, which mounts it on whichever node DRBD allows to become Primary.

. ../network.sh
. ../hand-over.sh
. ./options.sh

snippet=/etc/drbd-reactor.d/$resource.toml
in_place() { is_running drbd-reactor.service && grep -qs "promoter.resources.$resource" /etc/drbd-reactor.d/*.toml; }

can_apply() {
  need_debian
  command -v drbd-reactor >/dev/null || die "drbd-reactor is not installed"
  dpkg --compare-versions "$(drbd-reactor --version | cut -d ' ' -f 2)" ge 1.9 || die "drbd-reactor before 1.9 always fails back by itself"
  [ $(($(drbdadm --version | sed -n 's/^DRBDADM_VERSION_CODE=//p'))) -ge $((0x091d00)) ] || die "drbd-reactor needs drbd-utils 9.29 or later"
  drbdadm dump "$resource" | grep -qw "$tiebreaker" || die "$tiebreaker is no member of $resource"
  [ -e "$kept/units" ] || [ "$(drbd_option quorum)" != off ] || die "switch DRBD's quorum on first, on every member"
  can_hand_over
}

apply() {
  watchdog=$(find_watchdog feed-watchdog.service)
  needed=$(needed_units && tunnel_units "$primary_address" "$standby_address" "$tiebreaker_address")
  for unit in drbd-reactor.service "drbd@$(systemd-escape "$resource").service"; do
    printf %s "$needed" | start_after "$unit"
  done
  hand_over
  set_promoter_options
  put /usr/local/sbin/feed-watchdog 755 <feed-watchdog
  put /etc/systemd/system/feed-watchdog.service <<END
[Unit]
Description=Resets this node if its programs hang while it has the volume
# Not in the promoter's list, where a restart of this unit would unmount the volume.
PartOf=free-volume.service
Before=free-volume.service

[Service]
ExecStart=/usr/local/sbin/feed-watchdog $watchdog
CPUWeight=1000
Restart=always
END
  printf '[Unit]\nWants=feed-watchdog.service\n' |
    put /etc/systemd/system/free-volume.service.d/watchdog.conf
  files="device=$(drbdadm sh-dev "$resource") directory=$volume fstype=$(systemctl show -p Type --value "$mount_unit")"
  # While the volume is mounted, systemd shows the kernel's options and not those of the owner.
  options=$(sed -n 's/^start = .* options=\([^"]*\).*/\1/p' "$snippet" 2>/dev/null || true)
  [ -n "$options" ] || options=$(systemctl show -p Options --value "$mount_unit")
  put "$snippet" <<END
[[promoter]]
[promoter.resources.$resource]
start = ["free-volume.service", "ocf:heartbeat:Filesystem files $files run_fsck=no options=${options:-defaults}"]
on-drbd-demote-failure = "reboot-immediate"
preferred-nodes = ["$(host_name_of "$primary")", "$(host_name_of "$standby")"]
preferred-nodes-policy = "start-only"
# The standby waits 12 s: a Primary that is cut off may keep its quorum for two ping intervals longer.
sleep-before-promote-factor = 6
END
  put /etc/systemd/system/drbd-reactor.service.d/with-drbd.conf <<END
# drbd-reactor tries this only once, and it fails while a tunnel has no address yet.
[Service]
ExecStartPre=/bin/sh -c 'until drbdadm adjust $resource; do sleep 2; done'
TimeoutStartSec=infinity
END
  put "/etc/systemd/system/ocf.rs@$(systemd-escape "files_$resource").service.d/stop-in-order.conf" <<END
# A stop would also end a check of the file system that is under way, and so leave this unit failed.
[Service]
KillMode=mixed
# The agent also unmounts what the kubelet has mounted for pods.
ExecStartPre=-/usr/local/sbin/pod-volumes starting $volume
ExecStop=-/usr/local/sbin/pod-volumes stopping $volume
END
  put_failback "drbd-reactorctl evict $resource"
  systemctl daemon-reload
  start_unit drbd-reactor.service
  spare_from_needrestart ocf.rs
}

undo() {
  [ -e "$kept/units" ] || return 0
  stop_unit drbd-reactor.service
  # Stopping a target does not wait for its units, and two `drbdadm down` at once can hang for good.
  escaped=$(systemd-escape "$resource")
  systemctl stop "drbd-services@$escaped.target" "drbd-promote@$escaped.service" "drbd@$escaped.target" "drbd@$escaped.service"
  drbdadm down "$resource"
  restore_files
  hand_back
}
