# shellcheck shell=bash disable=SC2154 # the test sets the variables
# reactor: hands the lab `quorum` over to drbd-reactor, with a proxy that follows the service.

# The reactor starts after DRBD, because DRBD 9.3.3 can panic if it is polled while it comes up.
with_reactor() {
  local node
  [ -d "${ERNSTFALL_DRBD_REACTOR:-}" ] || { say "skipped: ERNSTFALL_DRBD_REACTOR is not set"; exit 77; }
  for node in "${copies[@]}"; do
    plant "$node" 'systemctl disable --now apache2 srv-cloud.mount cloud-primary
      sed -i /cloud-primary/d /etc/systemd/system/srv-cloud.mount
      sed -i /wait-connect/d /etc/systemd/system/drbd-r0.service
      mkdir -p /etc/systemd/system/drbd-reactor.service.d
      printf "[Unit]\nAfter=drbd-r0.service\n" >/etc/systemd/system/drbd-reactor.service.d/after.conf
      systemctl daemon-reload'
  done
  for node in "${copies[@]}" "$entry"; do
    plant "$node" 'sed -i "s/quorum majority;/& auto-promote no;/" /etc/drbd.d/r0.res
      drbdadm adjust r0'
  done
  for node in "${copies[@]}"; do
    plant "$node" 'printf "%s\n" "[[promoter]]" "[promoter.resources.r0]" \
        "start = [\"srv-cloud.mount\", \"apache2.service\"]" >/etc/drbd-reactor.d/r0.toml
      systemctl enable --now drbd-reactor'
    eventually 60 on_node prod 'systemctl is-active apache2'
  done
  plant "$entry" "echo OTHER_ADDRESS=$(address_of mirror) >>/etc/haproxy/active
    systemctl restart haproxy"
  for node in "${copies[@]}" "$entry"; do plant "$node" sync; done
  "$program" lab snapshot --lab "$lab" >>"$work/up.log" 2>&1 || bad "the lab's snapshot"
}
