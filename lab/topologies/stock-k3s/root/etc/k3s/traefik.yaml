# Traefik in the shape that K3s gives it: one pod on any node, behind a LoadBalancer Service.
apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: traefik}
rules:
  - apiGroups: ["", discovery.k8s.io, networking.k8s.io]
    resources: [services, secrets, configmaps, nodes, namespaces, pods, endpointslices, ingresses, ingressclasses]
    verbs: [get, list, watch]
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: traefik}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: traefik}
subjects: [{kind: ServiceAccount, name: traefik, namespace: kube-system}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: traefik, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: v1
kind: Service
metadata: {name: traefik, namespace: kube-system, labels: &labels {app.kubernetes.io/name: traefik, app.kubernetes.io/instance: traefik-kube-system}}
spec:
  type: LoadBalancer
  clusterIP: 10.43.0.44
  selector: *labels
  ports: [{name: web, port: 80, targetPort: web}, {name: websecure, port: 443, targetPort: websecure}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: traefik, namespace: kube-system, labels: &labels {app.kubernetes.io/name: traefik, app.kubernetes.io/instance: traefik-kube-system}}
spec:
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      serviceAccountName: traefik
      priorityClassName: system-cluster-critical
      terminationGracePeriodSeconds: 60
      containers:
        - name: traefik
          image: docker.io/lab/traefik:1
          args:
            - --global.checkNewVersion=false
            - --global.sendAnonymousUsage=false
            - --ping
            - --entryPoints.traefik.address=:8080
            - --entryPoints.web.address=:8000
            - --entryPoints.websecure.address=:8443
            - --entryPoints.websecure.http.tls=true
            - --providers.kubernetesIngress.allowEmptyServices=true
            - --providers.kubernetesIngress.ingressEndpoint.publishedService=kube-system/traefik
          ports: [{name: web, containerPort: 8000}, {name: websecure, containerPort: 8443}]
          readinessProbe: {httpGet: {path: /ping, port: 8080}, initialDelaySeconds: 2, timeoutSeconds: 2, failureThreshold: 1}
          livenessProbe: {httpGet: {path: /ping, port: 8080}, initialDelaySeconds: 2, timeoutSeconds: 2}
          volumeMounts: [{name: program, mountPath: /traefik, readOnly: true}]
      volumes: [{name: program, hostPath: {path: /usr/local/lib/kubernetes/traefik, type: File}}]
