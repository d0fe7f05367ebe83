# shellcheck shell=sh
# For the parts that change K3s' own add-ons from the control node.

manifests=/var/lib/rancher/k3s/server/manifests

api() { k3s kubectl --request-timeout=20s "$@"; }
in_system() { api --namespace kube-system "$@"; }

# One line for each node: its name, its label kubernetes.io/hostname, whether it is Ready, and its addresses.
list_nodes() {
  api get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.labels.kubernetes\.io/hostname} {.status.conditions[?(@.type=="Ready")].status} {.status.addresses[*].address}{"\n"}{end}'
}

need_no_other_manager() { # NAMESPACE OBJECT: K3s applies its manifests again at every start, and Flux and Argo CD all the time
  about=$(api --namespace "$1" get "$2" -o 'jsonpath={.metadata.labels}{.metadata.annotations}')
  case $about in *fluxcd.io/* | *argocd.argoproj.io/*) die "Flux or Argo CD would undo a change to $2 in $1; make the change in its source, see docs/how-to/k3s.md" ;; esac
  addon=$(printf '%s\n' "$about" | sed -n 's|.*"objectset.rio.cattle.io/owner-name":"\([^"]*\)".*|\1|p')
  for manifest in "$manifests/$addon".y*ml "$manifests/$addon.json" "$manifests"/*/"$addon".y*ml; do
    [ -z "$addon" ] || [ ! -e "$manifest" ] || die "K3s would undo a change to $2 from $manifest; make the change there, see docs/how-to/k3s.md"
  done
}
