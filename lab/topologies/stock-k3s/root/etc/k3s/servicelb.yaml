# The DaemonSet that the real K3s makes for Traefik's Service: every node passes ports 80 and 443 on, and no process listens.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: svclb-traefik, namespace: kube-system, labels: {svccontroller.k3s.cattle.io/svcname: traefik}}
spec:
  selector: {matchLabels: {app: svclb-traefik}}
  template:
    metadata:
      labels: {app: svclb-traefik, svccontroller.k3s.cattle.io/svcname: traefik, svccontroller.k3s.cattle.io/svcnamespace: kube-system}
    spec:
      automountServiceAccountToken: false
      priorityClassName: system-node-critical
      securityContext: {sysctls: [{name: net.ipv4.ip_forward, value: "1"}]}
      containers:
        - name: lb-tcp-80
          image: docker.io/lab/servicelb:1
          securityContext: {capabilities: {add: [NET_ADMIN]}}
          ports: [{containerPort: 80, hostPort: 80}]
          env: [{name: SRC_PORT, value: "80"}, {name: DEST_PORT, value: "80"}, {name: DEST_PROTO, value: TCP}, {name: DEST_IPS, value: 10.43.0.44}]
        - name: lb-tcp-443
          image: docker.io/lab/servicelb:1
          securityContext: {capabilities: {add: [NET_ADMIN]}}
          ports: [{containerPort: 443, hostPort: 443}]
          env: [{name: SRC_PORT, value: "443"}, {name: DEST_PORT, value: "443"}, {name: DEST_PROTO, value: TCP}, {name: DEST_IPS, value: 10.43.0.44}]
