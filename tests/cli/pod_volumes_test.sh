#!/usr/bin/env bash
# pod_volumes_test: pod-volumes with real mounts, and folders like those of a kubelet.
# shellcheck disable=SC2016 # the stand-ins' variables
set -uo pipefail
if [ $$ != 1 ]; then
  unshare --mount --pid --fork true 2>/dev/null || { echo 'skipped: it needs root'; exit 77; }
  exec unshare --mount --pid --fork --kill-child --mount-proc "$0" "$@"
fi
. "$(dirname "${BASH_SOURCE[0]}")/checks.sh"
for folder in /run /var/lib /var/log; do mount -t tmpfs node $folder || exit; done
volume=/var/lib/volume pods=/var/lib/kubelet/pods
tasks=/run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io
claim=$pods/a1/volumes/kubernetes.io~local-volume/data
mkdir -p "$work/bin" /run/disk $volume $claim $pods/{b2,c3} /var/log/pods/default_cloud-1_a1
touch $pods/{a1,b2,c3}/etc-hosts
mount -t tmpfs disk /run/disk
mkdir '/run/disk/my files'
touch '/run/disk/my files/photo'
PATH=$work/bin:$PATH

pod_volumes() { ends_with 0 sh "$top/remedies/pod-follows-volume/pod-volumes" "$1" $volume; }
can_start() { touch "$pods/$1/etc-hosts" 2>/dev/null; } # POD
start_container() { # POD SOURCE: sets container
  unshare --mount sh -c 'umount /run/disk && exec sleep 600' &
  container=$!
  await grep -qx sleep /proc/$container/comm
  mkdir -p $tasks/$container
  printf '{"source":"%s"},' "$2" "$pods/$1/etc-hosts" >$tasks/$container/config.json
  printf %s $container >$tasks/$container/init.pid
}
volume_goes() {
  pod_volumes stopping
  pod_volumes follow
  ! can_start a1 || wrong "a pod can start just before the unmount"
  umount $volume
  pod_volumes follow
}
volume_returns() {
  mount --bind /run/disk $volume
  pod_volumes follow
}

stand_in k3s 'exit 1'
mount --bind /run/disk $volume
mount --bind "$volume/my files" $claim
start_container c3 /var/lib/volume-of-another
volume_goes
! mkdir $claim/beside 2>/dev/null || wrong "a pod can write beside the volume"
can_start c3 && kill -0 $container || wrong "a pod without the volume is disturbed"

start_container b2 $volume
pod_volumes follow
said "ending process $container"
! can_start b2 || wrong "a pod that came too late can start again"
wait $container 2>/dev/null

# Without the API.
volume_returns
can_start a1 && can_start b2 && [ -e $claim/photo ] || wrong "the pods lack their volume"

# After a boot nothing is mounted, and the kubelet has not started yet.
umount $claim $volume
rm -r /run/pod-volumes
pod_volumes follow
! can_start a1 && ! can_start b2 || wrong "a pod can start before its volume after a boot"

stand_in k3s 'echo "$*" >>/run/asked; cat /run/answer'
echo '{"uid":"a1"}' >/run/answer
volume_returns
can_start a1 && ! grep -q delete /run/asked || wrong "a pod that nothing would replace is deleted"

forbidden='Error from server (Forbidden): User "system:node:prod" cannot get resource "pods"'
stand_in k3s "case \$* in *nodeName=prod) cat /run/answer ;; *) echo '$forbidden'; false ;; esac"
volume_goes
volume_returns
can_start a1 || wrong "a pod that the API still lists does not get its volume back"
echo '{"items":[]}' >/run/answer
volume_goes
volume_returns
! can_start a1 || wrong "a deleted pod gets its volume back"
rm $pods/a1/replaced

stand_in k3s 'echo "$*" >>/run/asked; cat /run/answer'
echo '{"uid":"a1","ownerReferences":[{"kind":"ReplicaSet"}]}' >/run/answer
volume_goes
volume_returns
grep -q 'delete --raw /api/v1/namespaces/default/pods/cloud-1$' /run/asked ||
  wrong "it is not replaced"
! can_start a1 || wrong "the old pod can start beside the new one"
umount $claim
rm $pods/a1/on-volume
pod_volumes follow
ends_with 0 rm -r $pods/a1
echo "1 passed, 0 failed"
