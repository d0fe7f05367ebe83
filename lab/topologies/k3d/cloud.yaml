# The service of a k3d lab: Apache's WebDAV on the shared volume. It has no password, and is published only on 127.0.0.1.
apiVersion: v1
kind: Namespace
metadata: {name: ernstfall}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cloud, namespace: ernstfall}
data:
  status.php: '{"installed": true, "maintenance": false}'
  httpd.conf: |
    ServerRoot /usr/local/apache2
    LoadModule mpm_event_module modules/mod_mpm_event.so
    LoadModule authz_core_module modules/mod_authz_core.so
    LoadModule alias_module modules/mod_alias.so
    LoadModule dav_module modules/mod_dav.so
    LoadModule dav_fs_module modules/mod_dav_fs.so
    <IfModule !unixd_module>
      LoadModule unixd_module modules/mod_unixd.so
    </IfModule>
    ServerName cloud.lab.test
    Listen 9200
    DefaultRuntimeDir /tmp
    PidFile /tmp/httpd.pid
    ErrorLog "|/bin/cat"
    DocumentRoot /settings
    DavLockDB /tmp/locks
    Alias /files /files
    <Directory /files>
      Dav On
      FileETag INode MTime Size
    </Directory>
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cloud, namespace: ernstfall, labels: &labels {app: cloud}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      securityContext: {runAsUser: 33, runAsGroup: 33}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: ernstfall/node, operator: In, values: [prod, mirror]}]}]
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: ernstfall/node, operator: In, values: [prod]}]}}
      # By default, a pod leaves a dead node only after five minutes.
      tolerations:
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
      containers:
        - name: cloud
          image: httpd:2.4
          command: [httpd, -f, /settings/httpd.conf, -D, FOREGROUND]
          resources: {requests: {memory: 32Mi}}
          readinessProbe: {httpGet: &health {path: /status.php, port: 9200}, periodSeconds: 2}
          livenessProbe: {httpGet: *health, periodSeconds: 10, timeoutSeconds: 5}
          volumeMounts: [{name: settings, mountPath: /settings}, {name: files, mountPath: /files}]
      volumes:
        - {name: settings, configMap: {name: cloud}}
        - {name: files, hostPath: {path: /srv/cloud, type: Directory}}
---
apiVersion: v1
kind: Service
metadata: {name: cloud, namespace: ernstfall}
spec:
  selector: {app: cloud}
  ports: [{name: http, port: 9200}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: cloud, namespace: ernstfall}
spec:
  rules:
    - host: cloud.lab.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: cloud, port: {number: 9200}}}}]}
