#!/bin/sh
# timeouts: the settings by which this node's cluster manager, watchdog and ingress act on a silence, as "NAME VALUE".
export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
. ../../../foundation/node_scripts/checked.sh
runs() { systemctl -q is-active "$1" 2>/dev/null; }

if runs corosync.service; then
  must_say corosync-cmapctl | awk '
    $1 ~ /^runtime\.config\.totem\.(token|consensus|interface\.0\.knet_ping_timeout)$/ || $1 ~ /^quorum\.device\.(sync_)?timeout$/ {
      n = split($1, part, "."); print part[n], $NF "ms"
    }'
fi
if runs sbd.service; then
  seconds=$(sed -n 's/^SBD_WATCHDOG_TIMEOUT=//p' /etc/default/sbd /etc/sysconfig/sbd 2>/dev/null | tr -d "\"'" | tail -n 1)
  echo "watchdog ${seconds:-5}s"
  echo "fencing $(crm_attribute --query --quiet --name stonith-watchdog-timeout 2>/dev/null)"
fi
if runs drbd-reactor.service; then
  # The second of the preferred nodes waits two seconds, times the factor.
  cat /etc/drbd-reactor.toml /etc/drbd-reactor.d/*.toml 2>/dev/null | awk -F = '
    BEGIN {factor = 1}
    $1 ~ /^[ \t]*sleep-before-promote-factor[ \t]*$/ {factor = $2 + 0}
    $1 ~ /^[ \t]*preferred-nodes[ \t]*$/ {prefers = 1}
    END {if (prefers) printf "promote %dms\n", 2000 * factor}'
fi
# HAProxy takes a number without a unit for milliseconds.
! grep -qsx haproxy /proc/[0-9]*/comm || cat /etc/haproxy/*.cfg 2>/dev/null | awk '
  function with_unit(time) {return time ~ /[0-9]$/ ? time "ms" : time ~ /[0-9]m$/ ? time "in" : time}
  $1 == "timeout" && $2 == "server" {print "server", with_unit($3)}
  $1 ~ /server$/ {for (i = 2; i < NF; i++) if ($i == "inter") print "inter", with_unit($(i + 1))}'
exit 0
