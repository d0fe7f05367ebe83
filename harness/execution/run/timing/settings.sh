#!/bin/sh
# settings: what K3s and systemd are told about restarts and deadlines.

. ../../../foundation/node_scripts/checked.sh
. ../../../foundation/node_scripts/kubernetes.sh

# $1: yes where K3s runs; then units.
export LC_ALL=C
renice -n 10 -p $$ >/dev/null 2>&1
k3s=$1; shift
for unit in "$@"; do
  systemctl show -p Restart,RestartUSec,WatchdogUSec,TimeoutStartUSec,StartLimitIntervalUSec,StartLimitBurst -- "$unit" 2>/dev/null | sed "s/^/unit $unit /"
done
[ "$k3s" = yes ] || exit 0
find_kubernetes
printf '%s\n' "$kubernetes_settings" |
  grep -oE '(node-monitor-grace-period|node-monitor-period|default-unreachable-toleration-seconds|default-not-ready-toleration-seconds|node-status-update-frequency)=[0-9a-z]+' |
  sed 's/^/kubernetes /' # the last of the same name counts
exit 0
