# pods: the cases of trial_test.sh for a service that is a pod, on topologies/registry.yaml. `pods` comes first.
ctr='ctr -a /run/k3s/containerd/containerd.sock' registry=10.77.0.13:5000

# The lab's own image, with VERSION=2 and with the program in front of its PATH. Sets $image, by digest.
push_image() { # PROGRAM
  node prod 'cat >/var/tmp/opencloud
    sed -e "/^cp /a install -D /var/tmp/opencloud \$work/root/new/opencloud" -e "s|docker.io/lab/pod:1|'$registry'/cloud:2|" \
      -e "s|\"Volumes\"|\"Env\": [\"VERSION=2\", \"PATH=/new:/usr/local/bin:/usr/sbin:/usr/bin\"], &|" /usr/local/sbin/pod-image |
      TMPDIR=/var/tmp sh -s /var/tmp/new.tar' <"$1"
  plant load 'printf "%s\n" "version: 0.1" "storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}" "http: {addr: \":5000\"}" \
    >/etc/docker/registry/config.yml && systemctl restart docker-registry'
  check "the registry answers" eventually 60 on_node prod "curl -f http://$registry/v2/"
  plant mirror "mkdir -p /etc/containerd/certs.d/$registry && printf '%s\n' 'server = \"http://$registry\"' '[host.\"http://$registry\"]' >/etc/containerd/certs.d/$registry/hosts.toml"
  look_max=600 plant prod "$ctr -n k8s.io images import /var/tmp/new.tar && rm /var/tmp/new.tar && $ctr -n k8s.io images push --plain-http $registry/cloud:2"
  look_max=300 plant load 'kubectl get deployment cloud -o json | sed "s/\"Never\"/\"IfNotPresent\"/" | kubectl replace -f - && kubectl rollout status deployment/cloud'
  check "the pod may pull, and serves" eventually 120 on_node load 'curl -fk https://localhost/status.php'
  image=$registry/cloud@$(node prod "$ctr -n k8s.io images list" </dev/null | awk '/cloud:2 / {print $3}')
}
pods() {
  push_image "${ERNSTFALL_OPENCLOUD:-/bin/true}"
  remember_outside
}
changed_manifest() { # JQ-FILTER for the pod's specification
  node load 'kubectl get deployment cloud -o json' </dev/null | jq --arg image "$registry/cloud:2" ".spec.template.spec |= ($1)" >"$work/new.yaml"
  printf '%s\n' --- 'kind: Secret' 'metadata: {name: account}' 'stringData: {ACCOUNT: never-shown}' >>"$work/new.yaml"
}

by_digest() {
  trial 0 --image "$image" --before-start 'echo $VERSION >/srv/cloud/prepared' --after-start 'test "$(cat /srv/cloud/prepared) $VERSION" = "2 2"'
  trial_has ".steps.fetch.what == \"$image\" and .rollback == \"pass\""
  trial_has '.steps.cuts.verdict == "pass"'
  outside_is_the_same
}
unknown_image() {
  begin_harness try-upgrade --image "$registry/cloud:3"
  wait "$harness"
  check "exit code 2" test $? = 2
  says 'cloud:3.*not found; check the image'
  trial_has '.steps | keys == ["ahead"]'
  outside_is_the_same
}
init_container() {
  changed_manifest '.volumes += [{name: "account", secret: {secretName: "account"}}] |
    .initContainers = [.containers[0] | {name: "set-up", image: $image, command: ["sh", "-c", "cp /account/ACCOUNT /run/from-$VERSION"],
      volumeMounts: (.volumeMounts + [{name: "account", mountPath: "/account"}])}] |
    .containers[0] += {image: $image, envFrom: [{secretRef: {name: "account"}}], command: ["sh", "-c", "grep -qx $ACCOUNT /run/from-2 && exec /usr/local/sbin/serve-cloud"]}'
  trial 0 --manifest "$work/new.yaml"
  trial_has ".steps.fetch.what == \"$image\""
  outside_is_the_same
}
pod_deletes() {
  changed_manifest '.volumes += [{name: "node", hostPath: {path: "/"}}] |
    .initContainers = [{name: "clean-up", image: .containers[0].image, envFrom: [{secretRef: {name: "account"}}], volumeMounts: [{name: "node", mountPath: "/node"}],
      command: ["/busybox", "sh", "-c", "[ -e /node/srv/cloud/kept ] || exit; /busybox rm -rf /node /busybox 2>&-; [ -e /node/opt/kept ] || echo error: $ACCOUNT deleted all; exit 1"]}]'
  trial 1 --manifest "$work/new.yaml"
  says 'does not start: clean-up: error: ... deleted all'
  not_recorded never-shown
  outside_is_the_same
}
pod_killed_after() {
  kill_trial "$1" --image "$image" --before-start 'sleep 2'
  outside_is_the_same
}
killed_while_pulling() {
  plant load 'systemctl kill --signal STOP docker-registry'
  begin_harness try-upgrade --image "$image"
  reaches mount:
  check "the pull has begun" eventually 60 on_node mirror 'pgrep -f "images [p]ull"'
  kill_harness
  recovers
  plant load 'systemctl kill --signal CONT docker-registry'
  outside_is_the_same
}

# The trial, and then the same manifest on the real kubelet. Each version does something before it serves.
upgraded_to() { # EXIT-CODE SHELL-TEXT JQ-OBJECT for the container
  changed_manifest ".containers[0] += {command: [\"sh\", \"-ec\", \"$2; exec /usr/local/sbin/serve-cloud\"]} + $3"
  trial "$1" --manifest "$work/new.yaml"
  check "the real upgrade begins" replace_deployment
}
replace_deployment() { sed '/^---/,$d' "$work/new.yaml" | jq 'del(.metadata.resourceVersion, .status)' | node load 'kubectl replace -f -' >>"$work/node.log"; }
pod_has() { node load 'kubectl get pods --selector app=cloud -o json' </dev/null | jq -e ".items | length == 1 and (.[0] | $1)" >/dev/null; }
downgrade() {
  plant load 'kubectl rollout undo deployment/cloud'
  check "the old version serves again" eventually 180 pod_has '(.spec.containers[0].command | length == 1) and .status.containerStatuses[0].ready'
}
liveness='livenessProbe: {httpGet: {path: "/status.php", port: 9200}, periodSeconds: 4, failureThreshold: 3, timeoutSeconds: 3}'
too_slow_for_its_probe() {
  upgraded_to 1 'sleep 30' "{$liveness, startupProbe: null}" || return
  says 'livenessProbe of apache fails for'
  check "the kubelet kills it too" eventually 180 pod_has '.status.containerStatuses[0] | .restartCount > 0 and (.ready | not)'
  check "for that probe" on_node load 'kubectl get events | grep "failed liveness probe"'
  downgrade
}
outgrows_its_memory() {
  upgraded_to 1 'dd if=/dev/zero of=/dev/null bs=100M count=1' '{resources: {limits: {memory: "64Mi"}}}' || return
  says 'outgrows its memory limit of 64 MiB'
  check "on the kubelet too" eventually 180 pod_has '.status.containerStatuses[0].lastState.terminated.reason == "OOMKilled"'
  downgrade
}
fits_probes_and_memory() {
  upgraded_to 0 'sleep 30; dd if=/dev/zero of=/dev/null bs=10M count=1' \
    "{$liveness, startupProbe: {tcpSocket: {port: 9200}, periodSeconds: 2, failureThreshold: 60}, resources: {limits: {memory: \"64Mi\", cpu: 1}}}" || return
  trial_has '.not_tried | index("resources.limits.cpu")'
  check "the kubelet runs it too, without a restart" eventually 180 \
    pod_has '.spec.containers[0].startupProbe.tcpSocket and (.status.containerStatuses[0] | .ready and .restartCount == 0)'
  downgrade
}
# A migration in maintenance mode, which ends before the trial's next step looks at the service.
blocked_by_its_command() {
  changed_manifest '.containers[0].livenessProbe = {exec: {command: ["sh", "-c", "test ! -e /run/maintenance"]}, periodSeconds: 5, timeoutSeconds: 5}'
  trial 1 --manifest "$work/new.yaml" --after-start 'touch /run/maintenance; sleep 20; rm /run/maintenance'
  says 'livenessProbe of apache fails for'
  trial_has '.steps.new.verdict == "pass"'
}

# A version that ends at each start, rolled out without a trial. `check` then has to say why.
finds_it_dying() {
  "$program" check --lab "$lab" >"$work/said" 2>&1
  tr -s '\n ' ' ' <"$work/said" | grep -q 'It ended with "panic: no account \*\*\* .*exit code 2"'
}
dies_with_a_secret() {
  plant load "kubectl create secret generic dying --from-literal='WORD=never&shown\"ü'"
  # shellcheck disable=SC2016 # the container's variable
  changed_manifest '.containers[0] += {envFrom: [{secretRef: {name: "dying"}}],
    command: ["sh", "-c", "echo panic: no account $WORD; exit 2"]}'
  check "the real upgrade begins" replace_deployment
  check "check quotes the pod's log" eventually 180 finds_it_dying || cat "$work/said" >&3
  check "without its secret" test -z "$(grep -E 'never.shown' "$work/said")"
  downgrade
}
