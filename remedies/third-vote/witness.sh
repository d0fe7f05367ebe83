#!/bin/sh
# corosync-qnetd gives its vote to one side when the two nodes with data lose sight of each other.

. ../network.sh

in_place() { is_running corosync-qnetd.service && grep -q -- '-s req' /etc/default/corosync-qnetd; }
is_outdated() { is_running corosync-qnetd.service && grep -q -- '-s off' /etc/default/corosync-qnetd; }

can_apply() {
  need_debian
  need_own_address "$witness_address" witness_address
  ! corosync-qnetd-tool -l 2>/dev/null | grep '^Cluster' | grep -qvF "\"$resource\"" || die "corosync-qnetd serves another cluster here"
}

# A key and a certificate for the members, signed by the authority that the package has made for the daemon.
client_database() {
  authority=/etc/corosync/qnetd/nssdb
  db=$(mktemp -d)
  head -c 64 /dev/urandom >"$db/noise"
  {
    certutil -N -d "sql:$db" --empty-password &&
      certutil -A -d "sql:$db" -n "QNet CA" -t CT,c,c -i $authority/qnetd-cacert.crt &&
      certutil -R -d "sql:$db" -s "CN=$resource" -z "$db/noise" -o "$db/request" &&
      corosync-qnetd-certutil -s -c "$db/request" -n "$resource" &&
      certutil -A -d "sql:$db" -n "Cluster Cert" -t u,u,u -i "$authority/cluster-$resource.crt"
  } >"$db/said" 2>&1 || { cat "$db/said" >&2; rm -r "$db"; return 1; }
  tar -C "$db" -cz cert9.db key4.db | base64
  rm -r "$db"
}

apply() {
  make_key certificate client_database
  put /etc/default/corosync-qnetd <<END
COROSYNC_QNETD_OPTIONS="-s req -c on -l $witness_address"
END
  # At boot the address may come later than the daemon.
  put /etc/systemd/system/corosync-qnetd.service.d/again.conf <<END
[Service]
Restart=always
RestartSec=2s
END
  systemctl daemon-reload
  start_unit corosync-qnetd.service
}

undo() {
  stop_unit corosync-qnetd.service
  restore_files
  rm -rf "$keys"
}
