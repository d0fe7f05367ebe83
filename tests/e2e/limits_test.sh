#!/usr/bin/env bash
# limits_test: `limits` on the owner's cluster, held against df, the kubelet and the lab's real Prometheus.
# usage: limits_test PROGRAM [--lab NAME --output FOLDER] [reads] [judges] [crossing] [slow_fill]
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
need_kubernetes
first_on_the_processors
topology=${topology:-$top/lab/topologies/owner-home-line.yaml}
unset ERNSTFALL_OPENCLOUD
bring_lab_up
output=${output:-$work}
page=$output/limits-$lab
root='.limits[] | select(.node == "prod" and .resource == "root-disk")'

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2"; }
limits() { ends_with_a_result "$output" "$work/limits.log" "$program" limits --lab "$lab" --runs "$output" --trace "$work/trace"; }
asked() { grep ": sh -s $1\$" "$work/trace" | cut -d ' ' -f 2 | sort | xargs; } # PATTERN
df_of() { node prod "df -B1 --output=$1 $2" | tail -n 1 | tr -d ' '; }
install_rules() { # NAME ALERT; the rules on stdin
  node dash "cat >/etc/prometheus/$1.rules.yaml && systemctl reload prometheus" &&
    eventually 60 on_node dash "curl -f localhost:9090/api/v1/rules | grep $2"
}
fires() { on_node dash "promtool query instant http://localhost:9090 'ALERTS{alertname=\"$1\",alertstate=\"${2:-firing}\",instance=\"prod:9100\"}' | grep ALERTS"; }
uploads() {
  echo "user = einstein:$(cat "$files/password")" | node load 'curl -K - -fsk -m 10 -o /dev/null -T /etc/passwd https://localhost/remote.php/dav/files/einstein/limits'
}

reads() {
  check "limits" limits || return
  local members=(${ERNSTFALL_DRBD9:+load} mirror prod) # with DRBD 9, load is a tiebreaker
  check "asks the members for their roles" test "$(asked 'replicas r0 .*# state')" = "${members[*]}"
  check "sends one script to each node" test "$(asked '.*# resources')" = 'dash load mirror prod'
  check "and nothing else" test "$(wc -l <"$work/trace")" = $((${#members[@]} + 4))
  check "the root disk's limit is the kubelet's 5 %" json_has "$page.json" "$root | .origin == \"kubelet\" and (.limit * 20 - $(df_of size /) | fabs) < 20" "$root"
  check "the volume has what df says" json_has "$page.json" \
    ".limits[] | select(.resource == \"data-volume\") | .node == \"prod\" and .today == $(df_of avail /srv/cloud)"
  check "the line names its search" json_has "$page.json" '.limits[] | select(.resource == "line") | .today == 20e6 and (.command | test("threshold-home-bandwidth"))'
  mkdir "$work/misfit" && sed 's/to: 98%/to: 99%/' "$top/scenarios/threshold-memory-prod.yaml" >"$work/misfit/too-full.yaml"
  check "a search that does not fit says why" grep -q 'too-full.yaml.*98' \
    <("$program" limits --lab "$lab" --runs "$output" --scenarios "$work/misfit" --measure --only too-full --dry-run 2>&1)
}

judges() {
  check "the owner has a rule at 5 % for 30 minutes" install_rules owner DiskFull <<'END'
groups: [{name: owner, rules: [{alert: DiskFull, expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.05, for: 30m}]}]
END
  eventually 90 on_node dash 'promtool query instant http://localhost:9090 "count(node_load5)" | grep "=> 4"'
  check "limits" limits || return
  check "it is half an hour too late" json_has "$page.json" "$root | .peak > 0 and (.alerts.fast.before_s + 1800 | fabs) <= 60" "[($root), .missing]"
  check "the rules that limits wrote pass their test" promtool test rules "$page.test.yaml"
  check "Prometheus takes them" install_rules limits NearLimit <"$page.rules.yaml"
  cp "$page.rules.yaml" "$work/installed.yaml"
  check "limits" limits || return
  check "now every alert fires early, but this lab has no Alertmanager" json_has "$page.json" \
    '[.limits[].alerts | values | .slow, .fast] | length > 8 and all(.before_s > 0 and .reaches_somebody == false and (.in_time | not))'
  check "and the file still has the rules" cmp "$page.rules.yaml" "$work/installed.yaml"
}

# The lab has no registry, so a timer fetches the image again whenever the kubelet has deleted it.
crossing() {
  local ctr='ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images' limit percent
  plant prod "systemd-run --unit fetch-image --on-active 1 --on-unit-active 10 --timer-property AccuracySec=1 \
    sh -c '$ctr list -q | grep lab/pod || $ctr import /var/lib/rancher/k3s/agent/images/pod.tar'"
  { cat "$files/cluster.yaml"; echo 'guards: {cross_kubelet_limits: true}'; } >"$files/crossing.yaml"
  check "limits" limits || return
  limit=$(jq "$root | .limit | floor" "$page.json")
  for percent in 120 80; do
    sed "s/leave: 1MiB/leave: $((limit * percent / 100))B/; s/hold: 30s/hold: 45s/" "$top/scenarios/fill-root-prod.yaml" >"$work/cross.yaml"
    check "a run leaves $percent % of the limit free, and ends clean" ends_with_a_result "$output" "$work/cross.log" \
      "$program" run "$work/cross.yaml" --cluster "$files/crossing.yaml" --runs "$output" || return
    check "users are cut off only below it" json_has "$output/latest/result.json" "(.verdict == \"violated\") == ($percent < 100)" .why
  done
  check "because the kubelet evicted the pod" on_node prod 'journalctl -u k3s-agent | grep -i "must evict"'
  check "uploads work again" uploads
}

# After `judges`, and last: prod takes no pods for five minutes afterwards.
slow_fill() {
  local size percent warned=
  size=$(df_of size /)
  leave() { plant prod "fallocate -l $(($(df_of avail /) - size * $1 / 100)) /fill-$1"; }
  for percent in 16 14 12 10 8 6; do
    leave $percent
    sleep 40 # the speed of the fill
    check "with $percent % left, an upload works" uploads
    [ -n "$warned" ] || ! fires ErnstfallRootDiskNearLimit || warned=$percent
  done
  check "our rule has fired, at $warned %" test -n "$warned"
  limits
  check "limits calls the disk tight" json_has "$page.json" "$root | .state == \"tight\"" "$root"
  leave 4
  fails() { ! uploads; }
  check "with 4 % left, uploads fail" eventually 120 fails
  check "because the kubelet evicts" on_node prod 'journalctl --since -3min -u k3s-agent | grep -i "must evict"'
  check "while the owner's rule only waits" eventually 60 fires DiskFull pending
  plant prod 'rm /fill-*'
}

[ $# -gt 0 ] || set -- reads judges crossing slow_fill
for case in "$@"; do $case; done
finish
