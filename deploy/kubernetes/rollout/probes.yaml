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
          readinessProbe: { httpGet: { path: "/health/rollout?wait=300" } }
          lifecycle:
            # For an application that serves plain HTTP, remove the scheme.
            preStop: { sleep: null, httpGet: { path: "/health/prestop?wait=300", port: http, scheme: HTTPS } }
