# shellcheck shell=bash disable=SC2154,SC2016 # second_month_test.sh sets the variables
# volumes: pods that run as root lose the volume and get it back on the same node.

kinds_of_volume=(local local-sub-path host-path host-sub-path whole-volume)

# The root disk without what is mounted on it.
nothing_is_beside_the_volume() {
  local name
  for name in prod mirror; do
    check "nothing was written beside the volume on $name" on_node $name 'unshare -m sh -c "
      mount --bind / /mnt && cd /mnt &&
      ! find srv/cloud var/lib/kubelet/pods/*/volumes/*local-volume/* -mindepth 1 | grep ."'
  done
}

# At each start it notes on the node which device it has, and then it keeps writing there.
writer_of() { # KIND
  local volume='persistentVolumeClaim: {claimName: cloud-config}' sub_path=''
  case $1 in
    host-*) volume='hostPath: {path: /srv/cloud/config, type: DirectoryOrCreate}' ;;
    whole-volume) volume='hostPath: {path: /srv/cloud}' ;;
  esac
  [[ $1 != *-sub-path ]] || sub_path=below
  cat <<END
---
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: writer}}
spec:
  nodeName: prod
  terminationGracePeriodSeconds: 1
  securityContext: {runAsUser: 0}
  containers:
    - name: writer
      image: docker.io/lab/cloud:1
      command: [sh, -c,
        'grep " /data " /proc/mounts >>/starts/$1; while sleep 5; do date >/data/$1; done']
      volumeMounts: [{name: data, mountPath: /data, subPath: "$sub_path"},
        {name: starts, mountPath: /starts}]
  volumes: [{name: data, $volume}, {name: starts, hostPath: {path: /run/starts}}]
END
}

have_started() { # TIMES
  on_node prod "for kind in ${kinds_of_volume[*]}; do
    [ \$(wc -l </run/starts/\$kind) -ge $1 ] || exit; done"
}

# Long enough for the kubelet to try a restart. Nobody may take over meanwhile.
take_volume_away_and_back() {
  if on_node prod 'systemctl is-enabled drbd-reactor'; then
    plant mirror 'systemctl stop drbd-reactor'
    look_max=120 plant prod 'systemctl stop drbd-reactor drbd-promote@r0 && sleep 15 &&
      ! mountpoint /srv/cloud && systemctl start drbd-reactor drbd-services@r0.target'
    plant mirror 'systemctl start drbd-reactor'
  else
    look_max=120 plant prod 'crm_resource -r files --meta -p target-role -v Stopped &&
      crm_resource --wait && sleep 15 && ! mountpoint /srv/cloud &&
      crm_resource -r files --meta -d target-role && crm_resource --wait'
  fi
}

every_kind_of_volume() {
  local kind began
  plant prod 'rm -rf /run/starts && mkdir /run/starts'
  for kind in "${kinds_of_volume[@]}"; do writer_of "$kind"; done |
    node load 'kubectl apply --validate=false -f -' >>"$work/node.log"
  check "a pod runs on each kind of volume" eventually 120 have_started 1 || return
  plant load 'systemctl stop k3s'
  take_volume_away_and_back
  began=$SECONDS
  check "all start again while the API is away" eventually 180 have_started 2
  check "and users are served" eventually 120 is_served_through "${entries[@]}"
  say "that took $((SECONDS - began)) s"
  check "none has started without the volume" not_seen prod 'grep -v ^/dev/drbd /run/starts/*'
  nothing_is_beside_the_volume
  look_max=300 plant load 'systemctl start k3s && kubectl delete pods --selector app=writer'
  check "their mounts go with them" eventually 60 on_node prod \
    '[ $(grep -c "local-volume\|etc-hosts" /proc/mounts) = 2 ]'
}
