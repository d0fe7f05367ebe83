#!/bin/sh
# containers: which containers of pods run on this node, by the files of containerd and the processes themselves: what the
# API believes is another matter. A line for each change, with this node's clock:
#   + POD-UID CONTAINER NANOSECONDS   it runs
#   - POD-UID CONTAINER NANOSECONDS   it has ended
#   = NANOSECONDS                     all is said, and still so; every few seconds
# Looks twice a second, and starts no program unless something has changed.
. ./ticks.sh

running=' '
looks=0
ticks | while read -r _; do
  now=' ' changed=
  for folder in /run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io/* /run/containerd/io.containerd.runtime.v2.task/k8s.io/*; do
    [ -r "$folder/init.pid" ] || continue
    read -r pid <"$folder/init.pid"
    [ -n "$pid" ] && [ -d "/proc/$pid" ] || continue
    container=${folder##*/}
    case $running in
      *" $container="*)
        known=${running#*" $container="}
        uid=${known%% *}
        ;;
      *)
        # The first container of each pod only holds its network. A pod's own folder is in every other one, below the kubelet's,
        # wherever that is.
        uid=$(grep -q '"io.kubernetes.cri.container-type": *"sandbox"' "$folder/config.json" ||
          sed -nE 's#.*"/[^"]*/pods/([-0-9a-f]+)/(etc-hosts|containers/).*#\1#p' "$folder/config.json" | head -n 1)
        uid=${uid:--}
        [ "$uid" = - ] || echo "+ $uid $container $(date +%s%N)"
        changed=yes
        ;;
    esac
    now="$now$container=$uid "
  done
  for one in $running; do
    case $now in *" $one "*) continue ;; esac
    changed=yes
    [ "${one#*=}" = - ] || echo "- ${one#*=} ${one%%=*} $(date +%s%N)"
  done
  running=$now
  [ -z "$changed" ] || looks=0
  [ $((looks % 6)) -ne 0 ] || echo "= $(date +%s%N)"
  looks=$((looks + 1))
done
