#!/bin/sh
# Traefik runs on both ingress nodes, and takes their web ports over from ServiceLB.
# ServiceLB cannot keep a request on its node: even with externalTrafficPolicy Local, kube-proxy spreads what comes from a
# ServiceLB pod or from a node itself over all Traefiks, and without the control node nobody removes the dead one.

. k3s.sh

own_config=$manifests/traefik-second-ingress.yaml
names_address=--providers.kubernetesingress.ingressendpoint.ip=$service_address
address_pattern="--providers.kubernetesingress.ingressendpoint.(publishedservice=[^\"]*|ip=$service_address)"
is_traefik=app.kubernetes.io/name=traefik

find_member() { # NODE ADDRESS: its line of list_nodes
  printf '%s\n' "$members" | awk -v name="$1" -v address="$2" '
    {for (i = 4; i <= NF; i++) if ($i == address) by_address = $0}
    $1 == tolower(name) || index($1, tolower(name) ".") == 1 {by_name = $0}
    END {print by_address ? by_address : by_name}'
}
find_entries() { # sets both_entries, their two lines of list_nodes
  members=$(list_nodes) || die "K3s does not answer"
  both_entries=$(find_member "$ingress" "$ingress_address" && find_member "$second_ingress" "$second_ingress_address")
}
of_entries() { printf '%s\n' "$both_entries" | cut -d ' ' -f "$1"; } # COLUMN

# One line for each pod that is not ending: its node, "https" if it has that node's port 443, and whether it is Ready.
list_traefiks() {
  api get pods --all-namespaces --selector $is_traefik --field-selector status.phase!=Failed,status.phase!=Succeeded -o \
    'jsonpath={range .items[*]}{.metadata.deletionTimestamp},{.spec.nodeName},{.spec.containers[*].ports[?(@.hostPort==443)].protocol},{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
    awk -F , '$1 == "" {print $2, ($3 ~ /TCP/ ? "https" : "-"), $4}' | sort
}
has_both_ports() {
  find_entries
  [ "$(list_traefiks | cut -d ' ' -f 1,2)" = "$(of_entries 1 | sed 's/$/ https/' | sort)" ]
}
# Traefik copies its Service's outside address into each Ingress, and a ClusterIP has none.
publishes_service() {
  api get pods --all-namespaces --selector $is_traefik --field-selector status.phase=Running \
    -o 'jsonpath={.items[*].spec.containers[0].args}' | grep -qiF kubernetesingress.ingressendpoint.publishedservice
}
in_place() { has_both_ports && ! publishes_service; }
is_outdated() { [ -s "$kept/workload" ] && [ ! -e "$kept/version" ]; }
still_holds() {
  ports=$(api get deployments,daemonsets --all-namespaces --selector $is_traefik -o 'jsonpath={..hostPort}')
  case " $ports " in *' 443 '*) ;; *) die "Traefik has lost its hostPort 443; take the step again" ;; esac
}
both_serve() { ! publishes_service && [ "$(list_traefiks)" = "$(of_entries 1 | sed 's/$/ https True/' | sort)" ]; }

find_traefik() { # sets home, its namespace, and workload and service
  found=$(api get deployments,daemonsets,services --all-namespaces --selector $is_traefik -o \
    'jsonpath={range .items[*]}{.kind} {.metadata.namespace} {.metadata.name} {.spec.ports[?(@.port==443)].protocol}{"\n"}{end}')
  workload=$(printf '%s\n' "$found" | awk '$1 ~ /^D/ {print tolower($1) "/" $3}')
  service=$(printf '%s\n' "$found" | awk '$1 == "Service" && / TCP/ {print "service/" $3}')
  home=$(printf '%s\n' "$found" | awk '$1 ~ /^D/ {print $2}')
  [ "$(echo "$workload" | wc -w) $(echo "$service" | wc -w)" = '1 1' ] ||
    die "expected one Traefik, and one Service for its port 443, with the label $is_traefik; for a proxy beside Kubernetes: ernstfall plan --set entry=haproxy"
}
field_of() { api --namespace "$home" get "$1" -o "jsonpath=$2"; } # OBJECT TEMPLATE
# One line for each port of the Service: NAME PORT PROTOCOL TARGET.
list_ports() { field_of "$service" '{range .spec.ports[*]}{.name} {.port} {.protocol} {.targetPort}{"\n"}{end}'; }
has_helm_controller() { [ "$home" = kube-system ] && in_system get helmcharts.helm.cattle.io traefik >/dev/null 2>&1; }

node_affinity() {
  printf '{"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [%s]}]}}' \
    "{\"key\": \"kubernetes.io/hostname\", \"operator\": \"In\", \"values\": [$(of_entries 2 | sed 's/.*/"&"/' | paste -s -d ,)]}"
}

# Charts before version 40 read service.type. Later ones read service.spec.type, and from 42.3.1
# on they reject the old key.
service_values() {
  chart=$(field_of "$workload" '{.metadata.labels.helm\.sh/chart}' |
    sed -n 's/^traefik-\([0-9][0-9]*\)[.].*/\1/p')
  [ "${chart:-0}" -ge 40 ] || echo '  type: ClusterIP # remove this line for chart 40 or later'
  echo '  spec: {type: ClusterIP}'
}
chart_values() {
  cat <<END
deployment:
  kind: DaemonSet
affinity:
  nodeAffinity: $(node_affinity)
updateStrategy:
  rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
service:
$(service_values)
ports:
$(list_ports | awk '$1 !~ /-http3$/ {print "  " $1 ": {hostPort: " $2 "}"}')
$(address_values)
END
}
address_values() {
  cat <<END
providers: {kubernetesIngress: {publishedService: {enabled: false}}}
additionalArguments: [$names_address]
END
}
write_config() { # VALUES
  put_editable "$own_config" 600 <<END
# Traefik on both ingress nodes, from the step $remedy. You can add values of your own.
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata:
  name: traefik
  namespace: kube-system
spec:
  valuesContent: |-
$(printf '%s\n' "$1" | sed 's/^/    /')
END
}

need_members() {
  for one in "$ingress $ingress_address" "$second_ingress $second_ingress_address"; do
    # shellcheck disable=SC2086 # two words
    member=$(find_member $one)
    [ -n "$member" ] || die "${one% *} is no node of K3s; join it as an agent, or run a proxy beside Kubernetes with: ernstfall plan --set entry=haproxy"
    [ "$(echo "$member" | cut -d ' ' -f 3)" = True ] || die "${one% *} is not Ready"
    taints=$(api get node "${member%% *}" -o 'jsonpath={.spec.taints[?(@.effect!="PreferNoSchedule")].key}')
    for taint in $taints; do
      field_of "$workload" '{.spec.template.spec.tolerations[*].key}' | grep -qwF "$taint" || die "Traefik does not tolerate the taint $taint of ${one% *}"
    done
  done
}
need_traefik_that_can_run_twice() {
  template=$(field_of "$workload" '{.spec.template.spec}')
  ! printf '%s\n' "$template" | grep -qiE 'certificatesresolvers[._][^"]*[._]acme' ||
    die "Traefik gets its certificates by ACME itself, which two of them cannot share; let cert-manager keep the certificate in a Secret first"
  case $template in
    *'"persistentVolumeClaim"'*) die "Traefik has a volume, which two nodes cannot share; if it holds certificates, let cert-manager keep them in a Secret" ;;
    *'"hostNetwork":true'*) die "Traefik uses its node's network; run it on $ingress and $second_ingress yourself, and on no other node" ;;
  esac
  [ "$(field_of "$service" '{.spec.type}')" != LoadBalancer ] ||
    api get daemonsets --all-namespaces --selector "svccontroller.k3s.cattle.io/svcname=${service#*/}" -o name | grep -q . ||
    die "Traefik has its address from a load balancer other than K3s' ServiceLB, and this step would take that away"
}
# A chart has one HelmChartConfig, and two files with it would overwrite each other.
need_no_other_config() {
  [ -d $manifests ] || die "$manifests is missing; expected K3s with its usual data folder"
  if [ -e $own_config ]; then
    ! publishes_service || ! grep -qE '^    (providers|additionalArguments):' $own_config ||
      die "Merge these into your values in $own_config, and take the step again:
$(address_values)"
    return
  fi
  theirs=$(grep -rlE 'kind"?: *"?HelmChartConfig' $manifests --include='*.yaml' --include='*.yml' --include='*.json' | xargs -r grep -lE 'name"?: *"?traefik"?( *$|[,}])' | head -n 1)
  [ -n "$theirs" ] || theirs=$(in_system get helmchartconfigs.helm.cattle.io traefik --ignore-not-found -o name)
  [ -z "$theirs" ] || die "Traefik has settings of yours in $theirs. Merge these into its valuesContent, remove any nodeSelector and externalTrafficPolicy there, and take the step again when Traefik runs on both nodes:
$(chart_values)"
}
can_apply() {
  find_entries
  find_traefik
  need_members
  need_traefik_that_can_run_twice
  if has_helm_controller; then
    need_no_other_config
  else
    need_no_other_manager "$home" "$workload"
  fi
}

# A JSON patch that brings back what this step changes, and nothing else: the image may be newer by then.
keep_rollback() { # NAME OBJECT PATH...
  rollback=$1 object=$2 changes=
  shift 2
  [ ! -s "$kept/$rollback" ] || is_renewal || return 0
  for path; do
    before=$(field_of "$object" "{$(echo "$path" | sed 's|/0/|[0].|; s|/|.|g')}")
    case $before in [A-Z]*) before=\"$before\" ;; esac
    changes="${changes:+$changes,}{\"op\": \"add\", \"path\": \"$path\", \"value\": ${before:-null}}"
  done
  mkdir -p "$kept"
  [ -s "$kept/$rollback" ] || printf '[%s]\n' "$changes" >"$kept/$rollback"
  ! is_renewal || printf '[%s]\n' "$changes" >"$attempt/$rollback"
  on_revert "api -n $home patch $object --type json --patch-file $attempt/$rollback"
  sync
}

with_host_ports() { # prints the container's ports that the Service has, as a part of a patch
  own_ports=$(field_of "$workload" '{range .spec.template.spec.containers[0].ports[*]}own {.containerPort} {.protocol} {.name}{"\n"}{end}')
  { printf '%s\n' "$own_ports" | sed 's/^/ /' && list_ports; } | awk '
    /^ own/ {number[++n] = $2; protocol[n] = $3; name[n] = $4; next}
    {for (i = 1; i <= n; i++) if (protocol[i] == $3 && (name[i] == $4 || number[i] == $4)) host[i] = $2}
    END {for (i = 1; i <= n; i++) printf "%s{\"name\": \"%s\", \"containerPort\": %d, \"protocol\": \"%s\", \"hostPort\": %d}", (i > 1 ? "," : "["), name[i], number[i], protocol[i], host[i]; print "]"}'
}
with_argument() { # NEW: prints Traefik's arguments, with this one for the address in each Ingress
  arguments=$(field_of "$workload" '{.spec.template.spec.containers[0].args}')
  printf '%s\n' "${arguments:-[]}" | sed -E "s#$address_pattern#$1#I"
}
# The owner's argument may name another Service than Traefik's own.
keep_address_argument() {
  [ ! -e "$kept/address-argument" ] || return 0
  with_argument '&' | sed -nE "s#.*($address_pattern).*#\\1#Ip" >"$kept/address-argument"
}
patch_objects() {
  pod=/spec/template/spec
  stays='"operator": "Exists", "effect": "NoExecute"'
  case $workload in deployment/*) strategy=/spec/strategy replicas=/spec/replicas ;; *) strategy=/spec/updateStrategy replicas= ;; esac
  keep_rollback workload "$workload" $strategy $replicas $pod/affinity $pod/nodeSelector $pod/tolerations $pod/containers/0/ports
  keep_rollback service "$service" /spec/type /spec/externalTrafficPolicy /spec/ports
  # Of two tolerations for one taint, the one with a time would count.
  tolerations=$(field_of "$workload" '{.spec.template.spec.tolerations}' |
    sed -E 's/^\[//; s/\]$//; s#\{[^}]*node.kubernetes.io/(unreachable|not-ready)[^}]*\},?##g; s/,$//')
  ports=$(with_host_ports)
  keep_address_argument
  arguments=$(with_argument "$names_address")
  ! is_renewal || keep_rollback arguments "$workload" $pod/containers/0/args
  api --namespace "$home" patch "$workload" --type json --patch '['"${replicas:+{\"op\": \"add\", \"path\": \"$replicas\", \"value\": 2\},}"'
    {"op": "add", "path": "'$strategy'", "value": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1, "maxSurge": 0}}},
    {"op": "add", "path": "'$pod'/affinity", "value": {"nodeAffinity": '"$(node_affinity)"'}},
    {"op": "add", "path": "'$pod'/nodeSelector", "value": {}},
    {"op": "add", "path": "'$pod'/tolerations", "value": ['"${tolerations:+$tolerations,}"'
      {"key": "node.kubernetes.io/unreachable", '"$stays"'}, {"key": "node.kubernetes.io/not-ready", '"$stays"'}]},
    {"op": "add", "path": "'$pod'/containers/0/args", "value": '"$arguments"'},
    {"op": "add", "path": "'$pod'/containers/0/ports", "value": '"$ports"'}]'
  api --namespace "$home" patch "$service" --type merge --patch '{"spec": {"type": "ClusterIP", "externalTrafficPolicy": null}}'
  printf '%s\n' "K3s' Helm controller does not manage this Traefik, so $workload and $service in $home were patched." \
    "If Helm installed it, add these values before its next upgrade:" "$(chart_values)"
}

apply() {
  ! is_renewal || ! in_place || return 0
  find_entries
  find_traefik
  if ! has_helm_controller; then
    patch_objects
  elif [ ! -e $own_config ]; then
    write_config "$(chart_values)"
  elif publishes_service; then
    edit "$own_config" awk -v more="$(address_values | sed 's/^/    /; s/$/\\n/' | tr -d '\n')" \
      '1; /^  valuesContent:/ {printf "%s", more}'
  fi
  # K3s' Helm job and the second Traefik may have to pull their images.
  within 420 both_serve
}

is_as_before() { [ "$(list_traefiks | cut -d ' ' -f 2,3 | sort -u)" = '- True' ]; }

undo() {
  if [ -e "$kept/absent$own_config" ]; then
    # K3s neither deletes the objects of a removed file, nor runs Helm when a HelmChartConfig is deleted.
    [ ! -e $own_config ] || cp -p $own_config "$kept/last-config.yaml"
    write_config '{}'
    within 420 is_as_before
    restore_files
    in_system delete --ignore-not-found helmchartconfigs.helm.cattle.io/traefik addons.k3s.cattle.io/traefik-second-ingress
  elif [ -s "$kept/workload" ]; then
    find_traefik
    original=--providers.kubernetesingress.ingressendpoint.publishedservice=$home/${service#*/}
    [ ! -s "$kept/address-argument" ] || original=$(cat "$kept/address-argument")
    arguments=$(with_argument "$original")
    api --namespace "$home" patch "$workload" --type json --patch "$(sed 's/]$/,/' "$kept/workload")"'
      {"op": "add", "path": "/spec/template/spec/containers/0/args", "value": '"$arguments"'}]'
    [ ! -s "$kept/service" ] || api --namespace "$home" patch "$service" --type json --patch-file "$kept/service"
    within 420 api --namespace "$home" rollout status "$workload" --timeout=15s >/dev/null
    rm -f "$kept/address-argument" "$kept/arguments" "$kept/workload" "$kept/service"
  fi
}
