# The service, with the claims, probes and strategy of OpenCloud's Helm chart. install-cloud fills in the words between @ signs.
apiVersion: v1
kind: PersistentVolume
metadata: {name: cloud-config}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: "/srv/cloud/config"}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["@PRIMARY@", "@STANDBY@"]}]}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cloud-config}
spec: {volumeName: cloud-config, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: cloud-data}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: "@FOLDER@"}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["@PRIMARY@", "@STANDBY@"]}]}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: cloud-data}
spec: {volumeName: cloud-data, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cloud, labels: &labels {app: cloud}}
spec:
  replicas: 0 # the lab starts it on the Primary
  strategy: {type: Recreate}
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      securityContext: {fsGroup: 33, fsGroupChangePolicy: OnRootMismatch}
      initContainers:
        - name: init-config
          image: docker.io/lab/cloud:1
          command: [mkdir, -p, /etc/opencloud, /var/lib/opencloud]
          volumeMounts: &mounts [{name: config, mountPath: /etc/opencloud}, {name: data, mountPath: /var/lib/opencloud}]
      containers:
        - name: cloud
          image: docker.io/lab/cloud:1
          ports: [{name: http, containerPort: 9200}]
          resources: {requests: {cpu: 128m, memory: 128Mi}}
          startupProbe: {httpGet: &health {path: /health, port: 9200}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 60}
          livenessProbe: {httpGet: *health, periodSeconds: 10, timeoutSeconds: 5}
          readinessProbe: {httpGet: *health, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts: *mounts
      volumes:
        - {name: config, persistentVolumeClaim: {claimName: cloud-config}}
        - {name: data, persistentVolumeClaim: {claimName: cloud-data}}
---
apiVersion: v1
kind: Service
metadata: {name: cloud}
spec:
  selector: {app: cloud}
  ports: [{name: http, port: 9200}]
---
apiVersion: v1
kind: Secret
metadata: {name: cloud-tls}
type: kubernetes.io/tls
data: {tls.crt: "@PEM@", tls.key: "@PEM@"}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: cloud}
spec:
  tls: [{hosts: ["@HOST@"], secretName: cloud-tls}]
  rules:
    - host: "@HOST@"
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: cloud, port: {number: 9200}}}}]}
---
# The lab has no public DNS that would know the service's name.
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns-custom, namespace: kube-system}
data:
  lab.server: |
    @HOST@:53 {
      hosts {
        @ENTRY@ @HOST@
      }
    }
