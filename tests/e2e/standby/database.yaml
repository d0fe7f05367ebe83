# PostgreSQL on the volume, behind a Service with another port.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: docker.io/lab/postgres:1
          args: [-D, /data, -h, 0.0.0.0, -k, /tmp, -B, 8MB, -c, log_connections=on]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, hostPath: {path: /srv/cloud/db, type: Directory}}]
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec:
  selector: {app: db}
  ports: [{port: 6432, targetPort: 5432}]
