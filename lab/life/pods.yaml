# Pods that come and go, on any node, and have nothing to do with the service.
apiVersion: batch/v1
kind: CronJob
metadata: {name: housekeeping, namespace: default}
spec:
  schedule: "*/2 * * * *"
  concurrencyPolicy: Replace
  startingDeadlineSeconds: 30
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: housekeeping}}
        spec:
          hostNetwork: true
          restartPolicy: Never
          containers:
            - {name: job, image: "docker.io/lab/pod:1", imagePullPolicy: Never, command: [/busybox, sleep, "20"]}
