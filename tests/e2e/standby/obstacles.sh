# shellcheck shell=bash disable=SC2034,SC2016 # the test reads these variables, and the nodes those
# obstacles: each leaves users served by prod. It sets the cause that a night has to name.

obstacles=(cut_network small_mtu ${ERNSTFALL_K3S:+network_policy} admission_policy no_address
  other_image limit_range no_forwarding taint no_sandbox_image)
images='ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images'

plant_until() { # NODE SHELL-TEXT UNDO
  plant "$1" "$2"
  planted=("$1" "$3")
}
remove_planted() { plant "${planted[@]}"; }
plant_objects() { # YAML, without apostrophes
  plant_until load "echo '{apiVersion: v1, kind: List, items: [$1]}' | sed '1i ---' >/tmp/planted &&
    kubectl create -f /tmp/planted" 'kubectl delete -f /tmp/planted'
}
drop_on_mirror() { # MATCH [HOOK]
  plant_until mirror "nft 'add table ip planted
    add chain ip planted in { type filter hook ${2:-prerouting} priority -300; }
    add rule ip planted in $1 drop'" 'nft delete table ip planted'
}

# Without K3s there is no flannel, and the pods' packets travel as they are.
pod_packets=${ERNSTFALL_K3S:+udp dport 8472}
pod_packets=${pod_packets:-ip daddr 10.42.0.0/16}

plant_cut_network() {
  cause='Traefik \(load\) to cloud:9200: no answer within'
  drop_on_mirror "$pod_packets"
}
plant_small_mtu() {
  cause='to cloud:9200: .*MTU'
  drop_on_mirror "$pod_packets meta length gt 1280"
}
# The sysctl would be no obstacle, because the pod network switches it on for each new pod.
plant_no_forwarding() {
  cause='Traefik \(load\) to cloud:9200'
  drop_on_mirror 'ip daddr 10.42.0.0/16' forward
}

policy='apiVersion: networking.k8s.io/v1, kind: NetworkPolicy'
plant_network_policy() {
  local range
  cause='Traefik \(load\) to cloud:9200'
  range=$(said_by load 'kubectl get node mirror -o jsonpath={.spec.podCIDR}')
  plant_objects "{$policy, metadata: {name: not-home, namespace: kube-system},
    spec: {podSelector: {}, policyTypes: [Egress],
           egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [$range]}}]}]}}"
}

# In Kubernetes 1.29, which stands in for K3s, admission policies are in beta and switched off.
admission_api=admissionregistration.k8s.io/v1
[ -n "${ERNSTFALL_K3S:-}" ] || admission_api+=beta1
enable_admission_policies() {
  local flags="--feature-gates=ValidatingAdmissionPolicy=true --runtime-config=$admission_api=true"
  plant load "sed -i 's|begin kube-apiserver|& $flags|' /usr/local/bin/k3s && systemctl restart k3s"
  check "the API knows admission policies" \
    eventually 300 on_node load 'kubectl get validatingadmissionpolicies'
}
plant_policy_that_demands() { # CEL-EXPRESSION MESSAGE
  local kind="apiVersion: $admission_api, kind: ValidatingAdmissionPolicy"
  plant_objects "{$kind, metadata: {name: teams}, spec: {
      matchConstraints: {resourceRules: [
        {apiGroups: [\"\"], apiVersions: [v1], operations: [CREATE], resources: [pods]}]},
      validations: [{expression: \"$1\", message: $2}]}},
    {${kind}Binding, metadata: {name: teams}, spec: {policyName: teams, validationActions: [Deny]}}"
}
plant_admission_policy() {
  local controller=system:serviceaccount:kube-system:replicaset-controller
  cause='every pod needs a team'
  plant_policy_that_demands \
    "has(object.metadata.labels.team) || request.userInfo.username != \\\"$controller\\\"" "$cause"
  eventually 30 not_seen load "kubectl run any --image none --dry-run=server --as $controller"
}
plant_limit_range() {
  cause='minimum cpu usage'
  plant_objects '{apiVersion: v1, kind: LimitRange, metadata: {name: large},
    spec: {limits: [{type: Container, min: {cpu: 200m}}]}}'
}
plant_taint() {
  cause='untolerated taint'
  plant_until load 'kubectl taint node mirror home:NoSchedule' 'kubectl taint node mirror home-'
}

plant_no_address() {
  cause='no IP addresses available'
  plant_until mirror 'cd /var/lib/cni/networks/*/ && net=$(cut -d . -f 1-3 last_reserved_ip.0) &&
    for host in $(seq 2 254); do [ -e $net.$host ] || echo leaked >$net.$host; done' \
    'grep -rl leaked /var/lib/cni/networks | xargs rm'
}

plant_image() { # NAME CHANGE
  plant_until mirror "$images tag docker.io/lab/$1 docker.io/lab/kept:1 && $images $2" \
    "$images tag --force docker.io/lab/kept:1 docker.io/lab/$1 && $images rm docker.io/lab/kept:1"
}
plant_other_image() {
  cause='another image under the name docker.io/lab/cloud:1'
  plant_image cloud:1 'tag --force docker.io/lab/servicelb:1 docker.io/lab/cloud:1'
}
plant_no_sandbox_image() {
  cause='FailedCreatePodSandBox'
  plant_image pod:1 'rm docker.io/lab/pod:1'
}

# These would not hinder a failover.
plant_no_pods_by_hand() {
  plant_policy_that_demands 'request.userInfo.username.endsWith(\"-controller\")' 'not by hand'
  eventually 30 not_seen load 'kubectl run any --image none --dry-run=server'
}
plant_full_quota() {
  plant_objects '{apiVersion: v1, kind: ResourceQuota, metadata: {name: one},
    spec: {hard: {pods: "1"}}}'
}
plant_policies_by_label() {
  plant_objects "{$policy, metadata: {name: cloud}, spec: {podSelector: {matchLabels: {app: cloud}},
      ingress: [{ports: [{port: 9200}]}], egress: [{}]}},
    {$policy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}"
}
