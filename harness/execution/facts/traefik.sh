#!/bin/sh
# traefik: the objects of the Traefik 2 that K3s has installed, one list on each line. It needs api() of k8s_api.sh.

traefik_list() { # GROUP KIND
  if list=$(api "/apis/$1/v1alpha1/$2" 2>&1); then
    printf '%s\n' "$list" | grep '^{'
  else
    case $list in *NotFound*) ;; *) echo "$list" >&2; return 1 ;; esac
  fi
}

traefik_objects() {
  # An upgrade of K3s leaves a Traefik alone that the owner has installed.
  system=$(api /apis/apps/v1/namespaces/kube-system/deployments) || return 1
  case $system in *library-traefik:2.*) ;; *) return 0 ;; esac
  for plural in ingressroutes ingressroutetcps; do traefik_list traefik.io $plural || return 1; done
  for plural in ingressroutes ingressroutetcps ingressrouteudps middlewares middlewaretcps serverstransports tlsoptions \
    tlsstores traefikservices; do
    traefik_list traefik.containo.us $plural || return 1
  done
}
