# causes: the cases of stock_test.sh that plant a cause of a long outage. Each resets the lab afterwards.
place() { plant load "/usr/local/sbin/place-pods $*"; }
change_pod() { # SPECIFICATION
  plant load "kubectl scale deployment cloud --replicas=0 && kubectl patch deployment cloud -p 'spec: {template: {spec: $1}}'"
  place default cloud prod
}
starts_after() { change_pod "{containers: [{name: cloud, command: [sh, -c, \"until $1; do sleep 1; done; exec start-cloud\"]}]}"; } # COMMAND

check_names() { path_findings | grep -E "$1" >&3; }
first_screen_has() { sed -n '/^Why/,$p' "$work/run.log" | tr -s '\n ' ' ' | grep -qE "$1"; }
is_named() { # BEFOREHAND AFTERWARDS
  check "check names it" eventually 90 check_names "$1"
  ends_clean kill-prod-attended && { check "and so does the report" first_screen_has "$2" || tail -n 40 "$work/run.log" >&3; }
  check "the lab is reset" "$program" lab reset --lab "$lab"
}

traefik_on_prod() {
  place kube-system traefik prod
  is_named 'Traefik runs only on prod' Traefik
}

coredns_on_prod() {
  place kube-system coredns prod
  starts_after 'timeout 2 nslookup -type=a kubernetes.default.svc.cluster.local'
  is_named 'CoreDNS runs only on prod' CoreDNS
}

# It was added after `init`, so the runbook does not replace it.
database_on_prod() {
  plant load 'kubectl create deployment postgres --image docker.io/lab/servicelb:1 --replicas 0 -- httpd -f -p 5432 &&
    kubectl expose deployment postgres --port 5432 && kubectl patch deployment postgres -p "spec: {template: {spec: {tolerations: [
      {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]}}}"'
  place default postgres prod
  starts_after 'nc -w 2 postgres 5432 -e true'
  is_named 'postgres runs only on prod' 'only after the backend postgres.*keep the backend postgres off prod'
}

image_not_on_mirror() {
  plant prod 'ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images tag docker.io/lab/cloud:1 docker.io/lab/cloud:3'
  change_pod '{containers: [{name: cloud, image: "lab/cloud:3", imagePullPolicy: Never}]}'
  is_named 'on mirror: the image lab/cloud:3 is missing' 'ErrImageNeverPull: lab/cloud:3.*keep the image'
}

volume_bound_to_prod() {
  plant prod 'mkdir /srv/thumbnails && sync'
  plant load 'kubectl apply -f - <<END
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: thumbnails}, spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce],
  local: {path: /srv/thumbnails},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [prod]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: thumbnails},
  spec: {volumeName: thumbnails, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
END'
  change_pod '{volumes: [{name: thumbnails, persistentVolumeClaim: {claimName: thumbnails}}],
    containers: [{name: cloud, volumeMounts: [{name: thumbnails, mountPath: /thumbnails}]}]}'
  is_named 'its volume thumbnails is bound to prod' 'Unschedulable.*its volume thumbnails is bound to prod'
}
