#!/usr/bin/env bash
# alerts_test: a rule that `limits` wrote reaches a receiver through Debian's Alertmanager, and counts only once there is one.
# usage: alerts_test PROGRAM [--lab NAME --output FOLDER]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
topology=$top/tests/e2e/topologies/alerts.yaml
bring_lab_up
output=${output:-$work}
page=$output/limits-$lab
volume='.limits[] | select(.resource == "data-volume")'

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -ec "$2"; }
limits() { check "limits" ends_with_a_result "$output" "$work/limits.log" "$program" limits --lab "$lab" --runs "$output"; }
prometheus_says() { eventually 90 on_node dash "curl -fg 'localhost:9090/api/v1/$1' | grep -F '$2'"; } # PATH TEXT

check "Prometheus has the nodes' series" prometheus_says 'query?query=count(node_load5)' '"3"]'
limits
check "no rule watches the volume" json_has "$page.json" "$volume | .alerts.fast.alert == null and .peak_period_s < 900" "$volume"
node dash 'cat >/etc/prometheus/limits.rules.yaml; systemctl reload prometheus' <"$page.rules.yaml"
check "Prometheus takes the rules that limits wrote" prometheus_says rules ErnstfallMemoryNearLimit
limits
check "they fire early, but reach nobody" json_has "$page.json" \
  "$volume | .alerts.fast | .before_s > 0 and .reaches_somebody == false and (.in_time | not)" "$volume"
check "and limits says why" grep -q 'no Alertmanager' "$work/limits.log"

# The receiver keeps what it is sent, and never answers.
node mirror 'cat >/run/receiver.pl; systemd-run --quiet --unit receiver -p StandardOutput=append:/run/received perl /run/receiver.pl' <<'END'
use IO::Socket::INET;
my $listener = IO::Socket::INET->new(LocalPort => 9999, Listen => 5) or die "$!\n";
while (my $sender = $listener->accept) { fork or do { syswrite STDOUT, $_ while sysread $sender, $_, 65536; exit } }
END
look_max=300 plant dash 'DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends prometheus-alertmanager'
node dash 'cat >/etc/prometheus/alertmanager.yml
  echo "alerting: {alertmanagers: [{static_configs: [{targets: [localhost:9093]}]}]}" >>/etc/prometheus/prometheus.yml
  systemctl restart prometheus-alertmanager; systemctl reload prometheus' <<'END'
route: {receiver: owner, group_wait: 1s, group_by: [alertname], routes: [{receiver: nobody, matchers: ['alertname !~ "Ernstfall.*"']}]}
receivers: [{name: nobody}, {name: owner, webhook_configs: [{url: "http://10.77.0.12:9999/"}]}]
END
check "Prometheus has an Alertmanager" prometheus_says alertmanagers 9093
# shellcheck disable=SC2016 # the node's shell
plant prod 'fallocate -l $(($(df -B1 --output=avail /srv/cloud | tail -n 1) - 4000000)) /srv/cloud/fill'
limits
check "now every alert is in time" json_has "$page.json" \
  '[.limits[].alerts | values | .slow, .fast] | length > 8 and all(.in_time and .reaches_somebody)' '[.limits[] | {node, resource, alerts}]'
check "the volume is nearly full, and the rule fires" eventually 240 on_node dash 'curl -f localhost:9093/api/v2/alerts | grep ErnstfallDataVolume'
check "the receiver hears of it" eventually 60 on_node mirror 'grep "firing.*ErnstfallDataVolumeNearLimit" /run/received'
finish
