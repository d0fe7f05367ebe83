#!/usr/bin/env bash
# upgrades_test: follows docs/how-to/upgrade.md, while curl watches what users get.
# usage: upgrades_test PROGRAM [--topology FILE] [--lab NAME --output FOLDER] CASE...
#   on owner-k3s, in this order:  stray_pod  tie_pod  good_image  broken_image  library  kubernetes
#   on topologies/virtual-standby.yaml:  kernel
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/e2e/as_owner.sh"
. "$top/tests/e2e/taking_steps.sh"
. "$top/tests/e2e/paste_commands.sh"
. "$top/tests/e2e/owner_k3s/upkeep.sh"
topology=${topology:-owner-k3s}
[[ $topology != *k3s* ]] || need_kubernetes
unset ERNSTFALL_OPENCLOUD
first_on_the_processors
bring_lab_up
output=${output:-$work} look_max=400
cluster=$output/cluster.yaml runs=$output/runs steps=$output/plan/files said=$work/said
address=10.78.0.10 plan_options=() entries=(10.77.0.13)
at_exit() { rm -f "$work/client-runs"; }

run_script_on() { # NODE SCRIPT ARGUMENT...
  node "$1" "sh -es ${*:3}" <"$top/tests/e2e/upgrades/$2" >>"$work/node.log" 2>&1
}
answers() { # STATUS PATTERN COMMAND...
  local began=$SECONDS status=0
  ernstfall "${@:3}" --cluster "$cluster" --runs "$runs" >"$said" 2>"$work/progress" || status=$?
  cat "$work/progress" "$said" >"$output/$3-$EPOCHSECONDS.txt"
  say "$3 took $((SECONDS - began)) s"
  [ $status = "$1" ] && has_said "$2" && return
  say "exit $status"
  tail -n 70 "$work/progress" "$said" >&3
  return 1
}
gate_says() { check "gate says: $2" answers "$1" "$2" gate --yes "${@:3}"; } # STATUS PATTERN OPTION...
announced_s() { jq '.check.rollout.at_most_ms / 1000' "$(printf '%s\n' "$runs"/*-gate | tail -n 1)/gate.json"; }

cuts_off_at_most() { # SECONDS WHAT COMMAND...
  local began=$EPOCHSECONDS outage_s
  "${@:3}"
  check "users are served after $2" eventually 400 is_calm_after "$EPOCHSECONDS" || return
  outage_s=$(outage_s_since "$began")
  check "$2: requests failed for $outage_s s, of at most $1 s" test "$outage_s" -le "$1"
}
runs_image() { # NAME
  on_node load "kubectl get pods -l app=cloud --field-selector status.phase=Running -o \
    jsonpath='{.items[*].spec.nodeName} {.items[*].spec.containers[0].image}' | grep 'prod .*$1$' &&
    ! kubectl get nodes | grep SchedulingDisabled"
}
make_image() { # VERSION PROGRAM
  local name
  for name in prod mirror; do check "$name has lab/cloud:$1" run_script_on $name make-image "$@"; done
  check "their kubelets list it" eventually 120 on_node load \
    "[ \$(kubectl get nodes -o json | grep -c '\"docker.io/lab/cloud:$1\"') = 2 ]"
}

stray_pod() {
  gate_says 1 'STOP.*plain commands could cause an outage.*path.stray-pod' --image lab/cloud:2 ||
    return
  cuts_off_at_most "$(announced_s)" "the pasted rollout" \
    paste_commands "$said" '^Rollout:' 'The way back'
  check "the new version runs on prod" runs_image cloud:2
  cuts_off_at_most "$(announced_s)" "the way back" paste_commands "$said" 'The way back'
  check "the old version runs on prod" runs_image cloud:1
  check "check says no, too" answers 1 path.stray-pod check --for upgrade
}
tie_pod() { check "a plan's files" plan --only pod-follows-volume && take_listed; }
good_image() {
  gate_says 0 'GO AHEAD \(tried for one user\)' --image lab/cloud:2 || return
  cuts_off_at_most "$(announced_s)" "the plain command" \
    plant load 'kubectl set image deployment/cloud "*=lab/cloud:2" &&
      kubectl rollout status deployment/cloud'
  check "the new version runs on prod" runs_image cloud:2
  gate_says 0 'GO AHEAD.*rehearsal just now.*Changed since.*cloud:2'
}
broken_image() {
  make_image broken false || return
  cuts_off_at_most 0 "the trial" gate_says 1 'STOP.*does not start' --image lab/cloud:broken
  check "no commands are offered" test "$(grep -c 'set image' "$said")" = 0
}

has_booted_since() { on_node "$1" "! grep $2 /proc/sys/kernel/random/boot_id"; } # NODE BOOT-ID
reboot_by() { # NODE COMMAND...
  local boot
  boot=$(node "$1" 'cat /proc/sys/kernel/random/boot_id' </dev/null)
  "${@:2}"
  look_max=10 check "$1 is back" eventually 400 has_booted_since "$1" "$boot"
}
reboot_node() { reboot_by "$1" on_node "$1" 'systemctl reboot'; }
is_ready() { check "the cluster is ready" answers 0 READY check --for upgrade --wait 10min; }

library_on() { # NODE
  check "$1 gets a new library" run_script_on "$1" next-package zlib1g || return
  gate_says 0 "GO AHEAD.*with the 1 change since.*zlib1g[^ ]*@$1.*next1" || return
  if [ "$1" = mirror ]; then
    check "its reboot is announced as harmless" has_said 'Reboot mirror. Users stay served'
    cuts_off_at_most 0 "mirror's reboot" reboot_node mirror
  else
    check "its reboot is announced as an outage" has_said "Reboot $1. Users are cut off"
    cuts_off_at_most 400 "$1's reboot" reboot_node "$1"
  fi
  is_ready
}
library() {
  gate_says 0 'GO AHEAD.*1. Reboot mirror' && library_on mirror && library_on prod &&
    gate_says 0 'GO AHEAD.*rehearsal just now'
}

# The lab's `k3s` is a script that starts Kubernetes' own programs, so those are replaced with it.
put_kubernetes() { # NODE
  local programs=(kubelet kube-proxy kubectl)
  [ "$1" != load ] || programs+=(kube-apiserver kube-controller-manager kube-scheduler)
  tar -C "$work/packages/bin" -ch "${programs[@]}" |
    node "$1" 'tar -C /usr/local/lib/kubernetes -x && cp -p /usr/local/bin/k3s /usr/local/bin/k3s.new'
}
has_kubernetes() { on_node load "kubectl get node $1 | grep ' Ready .*v1.30'"; } # NODE
upgrade_kubernetes_on() { # NODE
  paste_commands "$said" "Upgrade $1[.]" '^  ([0-9]|The way back)'
  check "$1 has the new version" eventually 300 has_kubernetes "$1"
}
kubernetes() {
  local name
  (. "$top/lab/kubernetes/programs.sh" && part=$work &&
    from_conda_forge "Kubernetes 1.30" kubernetes-{server,node,client}=1.30) || return
  gate_says 1 'STOP.*upgrade to 1.30 first' --to k3s=1.31
  gate_says 1 'STOP.*upgrade.datastore-backup' --to k3s=1.30
  plant load 'mkdir -p /var/backups/kubernetes /var/lib/rancher/k3s/server/db/snapshots &&
    cd /var/lib/rancher/k3s/server/db && cp etcd/member/snap/db snapshots/before'
  for name in load mirror prod; do
    gate_says 0 "GO AHEAD.*Upgrade $name" --to k3s=1.30 || return
    check "$name gets the programs" put_kubernetes $name || return
    cuts_off_at_most 400 "$name's upgrade" upgrade_kubernetes_on $name
    is_ready || return
  done
  gate_says 0 'GO AHEAD.*Changed since.*1[.]30'
}

kernel() {
  # shellcheck disable=SC2016 # the node expands these
  local install='now=$(uname -r) next=${now%%.*}.99.0-next
    cp -a /lib/modules/$now /lib/modules/$next && find /lib/modules/$next -name "drbd.ko*" -delete &&
    depmod $next && echo image >/boot/vmlinuz-$next'
  sed -i -e '/^time_scale:/d' -e '$a time_scale: 4' "$cluster" # mirror is emulated
  gate_says 0 'GO AHEAD \(no upgrade was tested\)' || return
  plant mirror "$install"
  gate_says 1 'STOP.*drbd.next-kernel.*mirror.*99.0-next'
  # A lab's machines get their kernel from outside, so the one that boots loses its module instead.
  plant mirror 'rm -r /boot/vmlinuz-*-next /lib/modules/*-next &&
    echo "install drbd /bin/false" >/etc/modprobe.d/gone.conf'
  reboot_node mirror
  gate_says 1 'STOP.*drbd.connection.*Changed since.*gone.conf@mirror'
  check "no further reboot is offered" test "$(grep -c 'systemctl reboot' "$said")" = 0
}

[ -e "$cluster" ] || check "init" init root --name "$lab" --url https://cloud.lab.test/ \
  --ca "$files/ca.pem" --user einstein --password-file "$files/password" || exit 1
start_clients || exit 1
for case in "$@"; do $case || break; done
stop_clients
[ "$output" = "$work" ] || cp "$work"/*.curl "$output"
finish
