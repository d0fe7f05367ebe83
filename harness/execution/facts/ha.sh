# shellcheck shell=sh disable=SC2154 # sections.sh sets the variable sudo
# ha: what moves the service or its address by itself. A node that has no such thing has no such section.

. ../../../remedies/vote-settings.sh

corosync_conf=/etc/corosync/corosync.conf
steps=/var/lib/ernstfall-remedies

# "UNIT STATE" of those that are meant to run. Debian enables keepalived even without a configuration.
ha_units() {
  systemctl show -p Id,UnitFileState,ActiveState,ConditionResult,ConditionTimestampMonotonic corosync.service corosync-qnetd.service \
    pacemaker.service sbd.service drbd-reactor.service keepalived.service second-ingress.service \
    pod-mover.service volume-label.service route-keeper.service routed-address.service node-dns.service \
    flush-rules.service flush-volume.service flush-proxy.service | awk -F = '
      function tell() {
        if (of["UnitFileState"] == "enabled" && (of["ConditionResult"] != "no" || of["ConditionTimestampMonotonic"] == 0))
          print of["Id"], of["ActiveState"]
      }
      $0 == "" {tell()} {of[$1] = $2} END {tell()}'
}
has_unit() { case $units in *"$1.service "*) ;; *) false ;; esac; }

# The tool fails without a quorum, and has answered all the same.
votes() {
  $sudo corosync-quorumtool -s | grep -E '^(Expected|Total) votes:|Qdevice|\(local\)' || return
  ! systemctl -q is-active corosync-qdevice.service || $sudo corosync-qdevice-tool -s | grep '^State:'
}
corosync_keys() { sed -nE 's/^[[:space:]]*(crypto_hash|secauth|tls|model|ring0_addr):[[:space:]]*([^[:space:]#]+).*/\1 \2/p' $corosync_conf; }
pacemaker_holds() {
  cib=$($sudo cibadmin --query --scope configuration) || return 1
  printf '%s\n' "$cib" | sed -nE 's/.*<rsc_location .*id="((drbd-fence-by-handler|cli-ban|cli-prefer)-[^"]*)".*/\1/p
    /<nvpair .*value="(true|on)"/ s/.* name="(maintenance-mode|maintenance|standby|stop-all-resources)".*/\1/p'
}
reactor_holds() {
  for snippet in /etc/drbd-reactor.d/*.toml.disabled; do [ ! -e "$snippet" ] || echo "$snippet"; done
  # It also fails if nothing matches, but then says nothing.
  masked=$(systemctl list-unit-files --no-legend --state=masked,masked-runtime 'drbd-services@*' 2>&1) || [ -z "$masked" ] || return 1
  [ -z "$masked" ] || printf '%s\n' "$masked" | cut -d ' ' -f 1
}

ingress_conf=/etc/haproxy/second-ingress.cfg
second_ingress() { curl -sk -m 5 -o /dev/null -w '%{http_code}' --noproxy '*' "https://127.0.0.1$(sed -n 's/^ *option httpchk GET //p' $ingress_conf)" || true; }
# The one that it shows: a renewed file is not read until it restarts.
ingress_certificate() {
  said=$(timeout 5 openssl s_client -connect 127.0.0.1:443 </dev/null 2>/dev/null | openssl x509 -noout -enddate) && echo "second-ingress ${said#*=}"
}

# The daemons of the steps renew this line every two minutes at least.
status_of() { # DAEMON
  status=/run/ernstfall-remedies/$1.status
  if [ -n "$(find "$status" -mmin -5 2>/dev/null)" ]; then head -n 1 "$status"; else echo 'no report in the last five minutes'; fi
}

step_versions() {
  for record in "$steps"/*/*/version; do
    [ -e "$record" ] || continue
    script=${record%/version}
    step=${script%/*}
    read -r recorded <"$record" || return
    echo "${step##*/} ${script##*/} version $recorded"
  done
}

# Releases up to 1.2.0 kept no record, but they left the copies for their rollback.
steps_without_record() {
  for step in "$steps"/*; do
    set -- "$step"/*/version
    [ ! -e "$1" ] || continue
    copies=$(answers_up_to 1 find "$step"/*/before "$step"/*/absent -type f 2>/dev/null)
    [ -z "$copies" ] || echo "${step##*/}"
  done
}

old_steps() { { steps_without_record; steps_of_release_110; } | sort -u; }
steps_of_release_110() {
  ! grep -qs -- --watch-only /usr/local/sbin/pod-mover || echo pod-follows-volume
  [ ! -e $steps/third-vote/member.sh/before ] || has_current_third_vote || ! has_unit corosync || echo third-vote
  [ ! -d $steps/third-vote/witness.sh ] || ! grep -qs -- '-s off' /etc/default/corosync-qnetd || echo third-vote
  for step in automatic-promotion/member.sh drbd-reactor/promoter.sh; do
    [ ! -e $steps/$step/units ] || [ -e /usr/local/sbin/fail-back ] || echo "${step%/*}"
  done
  if grep -qs 'bind :443 ssl' $ingress_conf || { [ -e /etc/keepalived/address-is-here ] && has_unit keepalived && [ ! -d $steps/second-ingress/keys ]; }; then
    echo second-ingress
  fi
}

tell_ha() {
  begin_section
  units=$(ha_units 2>/dev/null)
  [ -z "$units" ] || printf '== ha-units\n%s\n' "$units"
  end_section ha-units
  [ ! -d $steps ] || tell old-steps old_steps
  [ ! -d $steps ] || tell steps step_versions
  if has_unit corosync; then
    tell corosync corosync_keys
    ! grep -qs '^[[:space:]]*device' $corosync_conf || tell votes votes
  fi
  ! has_unit pacemaker || tell ha-holds pacemaker_holds
  has_unit pacemaker || ! has_unit drbd-reactor || tell ha-holds reactor_holds
  for daemon in route-keeper node-dns; do ! has_unit $daemon || tell $daemon status_of $daemon; done
  if has_unit second-ingress; then
    tell second-ingress second_ingress
    tell ingress-certificate ingress_certificate
  fi
}
