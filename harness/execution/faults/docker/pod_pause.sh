#!/bin/sh
# pod_pause: the processes of some pods stand still, on a node that is a container. Arguments: NODE NAMESPACE SELECTOR
. ./stopper.sh
. ../../../foundation/node_scripts/containers.sh

find_containers() { ids=$(containers_here "$@") || no "no container of a pod $3 in namespace $2 runs here"; }
is_target() { grep -qsF "$ids" "/proc/$1/cgroup"; }
ready() { find_containers "$@"; can_stop; }
apply() { find_containers "$@"; stop_targets; }
