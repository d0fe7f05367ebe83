#!/bin/sh
# Tells Pacemaker what to run. Once is enough: it passes that on to the other node.

. ../network.sh

is_configured() { cibadmin --query --xpath '//clone[@id="pair"]' >/dev/null 2>&1; }
holds_pods() { cibadmin --query --xpath '//primitive[@id="pod-volumes"]' >/dev/null 2>&1; }
is_outdated() { is_configured && ! holds_pods; }
changes_live() { is_configured; }
in_place() { holds_pods && { mountpoint -q "$volume" || crm_resource --locate -r files 2>&1 | grep -q 'running on'; }; }
both_joined() { [ "$(cibadmin --query --scope status | grep -c 'join="member"')" = 2 ]; }

# The way back erases Pacemaker's whole configuration.
can_apply() {
  ! grep -s '<primitive' /var/lib/pacemaker/cib/cib.xml | grep -qvE 'id="(replica|files|free-volume|pod-volumes)"' ||
    die "Pacemaker has other resources here"
}

add_volume() {
  # A node that is cut off waits 7 s for the witness, SBD notices within 4 s, and the watchdog takes 7 s.
  crm_attribute --name stonith-watchdog-timeout --update 20s
  # A node that boots slowly can join in time to hear that it was fenced. Pacemaker would stop there, and so would the replication.
  crm_attribute --name fence-reaction --update panic
  # Pacemaker would take one step at a time on a busy node, which a takeover always is.
  crm_attribute --name load-threshold --update 1000%
  cibadmin --modify --scope configuration --xml-pipe <<END
<configuration>
  <resources>
    <clone id="pair">
      <meta_attributes id="pair-meta">
        <nvpair id="pair-promotable" name="promotable" value="true"/>
        <nvpair id="pair-notify" name="notify" value="true"/>
      </meta_attributes>
      <primitive id="replica" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="replica-params">
          <nvpair id="replica-resource" name="drbd_resource" value="$resource"/>
          <!-- The 0: a node that was reset does not know what it has missed, and is never promoted alone. -->
          <nvpair id="replica-scores" name="adjust_master_score" value="0 10 1000 10000"/>
        </instance_attributes>
        <operations>
          <op id="replica-start" name="start" interval="0" timeout="240s"/>
          <op id="replica-stop" name="stop" interval="0" timeout="100s"/>
          <op id="replica-promote" name="promote" interval="0" timeout="90s"/>
          <op id="replica-demote" name="demote" interval="0" timeout="90s"/>
          <op id="replica-notify" name="notify" interval="0" timeout="90s"/>
          <op id="replica-primary" name="monitor" interval="10s" timeout="40s" role="Promoted"/>
          <op id="replica-secondary" name="monitor" interval="11s" timeout="40s" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <primitive id="free-volume" class="systemd" type="free-volume">
      <operations>
        <op id="free-start" name="start" interval="0" timeout="60s"/>
        <op id="free-stop" name="stop" interval="0" timeout="60s"/>
      </operations>
    </primitive>
    <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
      <!-- More than any copy is worth: the service stays where it is, even on a node that has lost its disk. -->
      <meta_attributes id="files-meta">
        <nvpair id="files-stay" name="resource-stickiness" value="12000"/>
      </meta_attributes>
      <instance_attributes id="files-params">
        <nvpair id="files-device" name="device" value="$(drbdadm sh-dev "$resource")"/>
        <nvpair id="files-directory" name="directory" value="$volume"/>
        <nvpair id="files-type" name="fstype" value="$(systemctl show -p Type --value "$mount_unit")"/>
        <nvpair id="files-options" name="options" value="$(systemctl show -p Options --value "$mount_unit")"/>
      </instance_attributes>
      <operations>
        <op id="files-start" name="start" interval="0" timeout="120s"/>
        <op id="files-stop" name="stop" interval="0" timeout="120s"/>
        <op id="files-monitor" name="monitor" interval="20s" timeout="60s"/>
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="files-with-data" score="INFINITY" rsc="files" with-rsc="pair" with-rsc-role="Promoted"/>
    <rsc_order id="data-before-files" first="pair" first-action="promote" then="files" then-action="start"/>
    <!-- It stops between the unmount and the demotion, but no takeover waits for its start. -->
    <rsc_colocation id="free-with-files" score="INFINITY" rsc="free-volume" with-rsc="files"/>
    <rsc_order id="free-last" first="files" first-action="start" then="free-volume" then-action="start" symmetrical="false" kind="Optional"/>
    <rsc_order id="free-after-files" first="files" first-action="stop" then="free-volume" then-action="stop" symmetrical="false" kind="Optional"/>
    <rsc_order id="free-before-data" first="free-volume" first-action="stop" then="pair" then-action="demote" symmetrical="false" kind="Optional"/>
    <rsc_location id="home" rsc="pair">
      <!-- Decides between equal copies when nobody serves yet, and is nothing without data. -->
      <rule id="home-rule" role="Promoted" score="50" boolean-op="and">
        <expression id="home-has-data" attribute="master-replica" operation="gt" type="number" value="0"/>
        <expression id="home-node" attribute="#uname" operation="eq" value="$(host_name_of "$primary")"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
END
}

# The Filesystem agent also unmounts what the kubelet has mounted, so this unit stops before it.
add_pod_volumes() {
  cibadmin --modify --scope configuration --xml-pipe <<END
<configuration>
  <resources>
    <primitive id="pod-volumes" class="systemd" type="pod-volumes">
      <operations>
        <op id="pods-start" name="start" interval="0" timeout="60s"/>
        <op id="pods-stop" name="stop" interval="0" timeout="60s"/>
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="pods-with-files" score="INFINITY" rsc="pod-volumes" with-rsc="files"/>
    <rsc_order id="pods-after-files" first="files" then="pod-volumes"/>
  </constraints>
</configuration>
END
}

remove_pod_volumes() {
  cibadmin --delete-all --force --xpath \
    '//configuration//*[@id="pod-volumes" or @rsc="pod-volumes" or @then="pod-volumes"]'
  crm_resource --wait --timeout 60s
}

apply() {
  within 180 both_joined
  is_configured || add_volume
  holds_pods || on_revert remove_pod_volumes
  add_pod_volumes
}

undo() {
  is_configured || return 0
  crm_attribute --name stop-all-resources --update true
  crm_resource --wait --timeout 180s
  cibadmin --erase --force
}
