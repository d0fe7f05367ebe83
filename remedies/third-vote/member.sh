#!/bin/sh
# Corosync tells each node with data whether it has two of the three votes.

in_place() { is_running corosync-qdevice.service && corosync-qdevice-tool -s | grep -q 'State:.*Connected'; }

can_apply() {
  ! systemctl -q is-active pacemaker.service || die "Pacemaker runs here; add the vote to its corosync.conf by hand"
}

apply() {
  # Its package makes Corosync wait for it, and it would reset this node.
  ! systemctl -q is-enabled sbd.service 2>/dev/null || systemctl -q disable sbd.service
  put /etc/corosync/corosync.conf <<END
totem {
  version: 2
  cluster_name: $resource
  transport: knet
  # Milliseconds. A node that is silent for this long is lost 1.2 times as long later.
  token: 3000
}
nodelist {
  node {
    name: $primary
    nodeid: 1
    ring0_addr: $primary_address
  }
  node {
    name: $standby
    nodeid: 2
    ring0_addr: $standby_address
  }
}
quorum {
  provider: corosync_votequorum
  device {
    votes: 1
    model: net
    # A node must know that it has no quorum before its watchdog would run out.
    timeout: 3000
    sync_timeout: 6000
    net {
      host: $witness_address
      # If both reach the witness but not each other, $primary wins.
      algorithm: ffsplit
      tie_breaker: 1
      tls: off
    }
  }
}
logging {
  to_syslog: yes
}
END
  start_unit corosync.service corosync-qdevice.service
}

undo() {
  stop_unit corosync-qdevice.service corosync.service
  restore_files
}
