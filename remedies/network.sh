# shellcheck shell=sh
# For the steps that depend on host names, addresses and tunnels.

# Other releases name and split these packages differently, and may keep the watchdog from loading.
need_debian() {
  release=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
  case $release in "debian 12" | "debian 13") ;; *) does_not_fit "this step is for Debian 12 and 13, and this is $release" ;; esac
}

# DRBD's file has it, because DRBD goes by `uname -n` too. So do its fence handler, SBD and drbd-reactor.
host_name_of() { # NODE: its `uname -n`
  drbdadm dump "$resource" | awk -v name="$1" '
    function begins(long, short) {return index(tolower(long) ".", tolower(short) ".") == 1}
    $1 == "on" {for (i = 2; i < NF; i++) if ($i == name) whole = $i; else if (begins($i, name) || begins(name, $i)) part = $i}
    END {print whole ? whole : part ? part : name}'
}
need_host_names() {
  [ "$(host_name_of "$node")" = "$(uname -n)" ] || die "this node calls itself $(uname -n), which is not its name in DRBD's file or the cluster file"
  [ "$(host_name_of "$primary")" != "$(host_name_of "$standby")" ] || die "$primary and $standby cannot be told apart in DRBD's file"
}

numeric() { getent ahosts "$1" | awk '{print $1; exit}'; } # ADDRESS
device_to() { ip -o route get "$(numeric "$1")" 2>/dev/null | sed -n 's/.* dev \([^ ]*\).*/\1/p'; } # ADDRESS
need_own_address() { # ADDRESS VARIABLE
  ip -o address | grep -qF " $(numeric "$1")/" || die "$1 is no address of this node; name its own with: ernstfall plan --set $2=ADDRESS"
}
is_private() { # ADDRESS: packets to it stay in a private network or a tunnel
  case $(numeric "$1") in
    10.* | 192.168.* | 172.1[6-9].* | 172.2[0-9].* | 172.3[01].* | 100.6[4-9].* | 100.[7-9][0-9].* | 100.1[01][0-9].* | 100.12[0-7].* | f[cd]??:*) ;;
    *) ip -d link show "$(device_to "$1")" 2>/dev/null | grep -qE '^ +(wireguard|tun) ' ;;
  esac
}

tunnel_units() { # ADDRESS...: the services that carry packets there
  for address; do
    device=$(device_to "$address")
    case $device in
      '') ;; # no route, so no tunnel that is up
      tailscale*) echo tailscaled.service ;;
      zt*) echo zerotier-one.service ;;
      tun* | tap*)
        running=$(systemctl list-units --plain --no-legend --state=running 'openvpn*') || die "systemd does not say which OpenVPN tunnels run"
        printf %s "$running" | cut -d ' ' -f 1 ;;
      *) ! is_active "wg-quick@$device.service" || echo "wg-quick@$device.service" ;;
    esac
  done
}
# systemd stops in the opposite order, so the tunnel also outlasts a handover at shutdown.
start_after() { # UNIT; the others on standard input
  others=$(sort -u | xargs -d '\n')
  [ -z "$others" ] || printf '[Unit]\nWants=%s\nAfter=%s\n' "$others" "$others" | put "/etc/systemd/system/$1.d/after-tunnel.conf"
}
