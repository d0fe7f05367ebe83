#!/bin/sh
# Corosync tells each node with data whether it has two of the three votes.

. ../network.sh
. ../firewall.sh
. ../vote-settings.sh

in_place() { is_running corosync-qdevice.service && has_current_third_vote && corosync-qdevice-tool -s | grep -q 'State:.*Connected'; }
is_outdated() { [ -e "$kept/before/etc/corosync/corosync.conf" ] && ! has_current_third_vote; }

# With today's settings in place, a renewal leaves Corosync running.
changes_live() { is_renewal && has_current_third_vote; }

if [ "$node" = "$primary" ]; then
  own=$primary_address peer=$standby peer_address=$standby_address variable=primary_address
else
  own=$standby_address peer=$primary peer_address=$primary_address variable=standby_address
fi

can_apply() {
  need_debian
  need_host_names
  need_own_address "$own" $variable
  ! changes_live || return 0
  [ ! -e "${kept%/*/*}/automatic-promotion/member.sh/units" ] || die "roll back the step automatic-promotion first, and take it again afterwards"
  ! is_active pacemaker.service || die "Pacemaker runs here; add the vote to its corosync.conf by hand"
  # A Corosync that runs already does not answer a stranger's packet.
  [ "$action" != apply ] && is_stopped corosync.service || return 0
  need_way_in "$witness" "$witness_address" tcp 5403 "$(numeric "$own")"
  need_way_in "$peer" "$peer_address" udp 5405 "$(numeric "$own")"
}

random_key() { head -c 256 /dev/urandom | base64; }

apply() {
  stays_up=$(! changes_live || echo yes)
  tunnels=$(tunnel_units "$primary_address" "$standby_address" "$witness_address")
  [ "$node" != "$primary" ] || make_key authkey random_key
  need_key authkey
  need_key certificate
  base64 -d "$keys/authkey" | put /etc/corosync/authkey 400
  for file in cert9.db key4.db; do
    base64 -d "$keys/certificate" | tar -xzO $file | put /etc/corosync/qdevice/net/nssdb/$file 600
  done
  # Its package makes Corosync wait for it, and it would reset this node.
  [ -n "$stays_up" ] || ! is_enabled sbd.service || systemctl -q disable sbd.service
  put /etc/corosync/corosync.conf <<END
totem {
  version: 2
  cluster_name: $resource
  transport: knet
  # Milliseconds. A silent node is lost after their sum. With only two nodes, consensus may be the shorter one.
  token: 3000
  consensus: 2000
  crypto_cipher: aes256
  crypto_hash: sha256
  interface {
    linknumber: 0
    # A link counts as down before the nodes would part, and then stays down for 25 s. So a node that has lost its
    # quorum is reset before it can come back; otherwise its view of the cluster can get the healthy node reset.
    knet_ping_interval: 500
    knet_ping_timeout: 4000
    knet_pong_count: 50
  }
}
nodelist {
  node {
    name: $(host_name_of "$primary")
    nodeid: 1
    ring0_addr: $primary_address
  }
  node {
    name: $(host_name_of "$standby")
    nodeid: 2
    ring0_addr: $standby_address
  }
}
quorum {
  provider: corosync_votequorum
  # With lms, a node that is alone keeps the witness's vote while the witness restarts. This makes that safe: the other
  # node cannot get that vote after a boot.
  wait_for_all: 1
  device {
    model: net
    # The witness gives up a silent node after 1.2 times this.
    timeout: 3000
    # If the line drops while a membership forms, the vote has to last until the next one: token plus consensus later.
    # SBD accepts no more than its watchdog's timeout.
    sync_timeout: 7000
    net {
      host: $witness_address
      # If both reach the witness but not each other, $primary wins.
      algorithm: lms
      tls: required
    }
  }
}
logging {
  to_syslog: yes
}
END
  put /etc/systemd/system/corosync.service.d/third-vote.conf <<END
# An upgrade of its package stops the daemon of the third vote, and does not start it again.
[Unit]
Upholds=corosync-qdevice.service
END
  printf %s "$tunnels" | start_after corosync.service
  systemctl daemon-reload
  if [ -n "$stays_up" ]; then
    systemctl -q enable --now corosync.service corosync-qdevice.service
  else
    start_unit corosync.service corosync-qdevice.service
  fi
}

undo() {
  [ -d "$kept/before" ] || [ -d "$kept/absent" ] || return 0
  [ ! -e "${kept%/*/*}/automatic-promotion/member.sh/units" ] || die "roll back the step automatic-promotion first"
  stop_unit corosync.service corosync-qdevice.service
  restore_files
  rm -rf "$keys" "$kept"/*/etc/corosync/authkey "$kept"/*/etc/corosync/qdevice
}
