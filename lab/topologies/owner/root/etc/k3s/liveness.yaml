          startupProbe: {httpGet: {path: /status.php, port: 9200}, periodSeconds: 2, timeoutSeconds: 3, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /status.php, port: 9200}, periodSeconds: 4, timeoutSeconds: 4, failureThreshold: 3, terminationGracePeriodSeconds: 2}
