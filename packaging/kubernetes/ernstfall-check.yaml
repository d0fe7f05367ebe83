# An account that may read what `ernstfall check` and `ernstfall init` ask the API for, and nothing else: no secrets.
# docs/reference/access.md says how its key gets to the node.
apiVersion: v1
kind: Namespace
metadata: {name: ernstfall}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: check, namespace: ernstfall}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata: {name: check, namespace: ernstfall, annotations: {kubernetes.io/service-account.name: check}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: ernstfall-check}
rules:
  - {nonResourceURLs: [/readyz], verbs: [get]}
  - {apiGroups: [""], resources: [nodes, pods, services, persistentvolumes, persistentvolumeclaims], verbs: [get, list]}
  - {apiGroups: [""], resources: [namespaces, resourcequotas, serviceaccounts], verbs: [list]}
  - {apiGroups: [networking.k8s.io], resources: [ingressclasses, networkpolicies], verbs: [list]}
  - {apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [list]}
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations], verbs: [list]}
  - {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [get, list]}
  - {apiGroups: [batch], resources: [cronjobs], verbs: [get, list]}
  - {apiGroups: [argoproj.io], resources: [applications, applicationsets], verbs: [list]}
  - {apiGroups: [kustomize.toolkit.fluxcd.io], resources: [kustomizations], verbs: [list]}
  - {apiGroups: [helm.toolkit.fluxcd.io], resources: [helmreleases], verbs: [list]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [gateways, httproutes], verbs: [get, list]}
  - {apiGroups: [traefik.io, traefik.containo.us], resources: [ingressroutes, ingressroutetcps], verbs: [get, list]}
  - apiGroups: [traefik.containo.us]
    resources: [ingressrouteudps, middlewares, middlewaretcps, serverstransports, tlsoptions, tlsstores, traefikservices]
    verbs: [list]
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, list]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ernstfall-check}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ernstfall-check}
subjects: [{kind: ServiceAccount, name: check, namespace: ernstfall}]
