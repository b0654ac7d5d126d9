apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node
spec:
  template:
    spec:
      # The wait of preStop, and a minute for the stop.
      terminationGracePeriodSeconds: 360
      containers:
        - name: silo
          # For an application, use the path /health/rollout.
          readinessProbe: { httpGet: { path: "/health/ready?rollout=1&wait=300" } }
          lifecycle:
            # For an application that serves plain HTTP, remove the scheme.
            preStop: { sleep: null, httpGet: { path: "/health/prestop?wait=300", port: http, scheme: HTTPS } }
