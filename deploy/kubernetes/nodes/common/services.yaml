apiVersion: v1
kind: Service
metadata:
  name: nodes
spec:
  clusterIP: None
  # Nodes find each other before one of them is ready.
  publishNotReadyAddresses: true
  selector: { role: node }
  ports: [{ name: silo, port: 7100 }, { name: gateway, port: 7101 }, { name: cluster, port: 7102 }, { name: web, port: 8080 }]
---
apiVersion: v1
kind: Service
metadata:
  name: http
spec:
  selector: { serves: http }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nodes
spec:
  maxUnavailable: 1
  selector: { matchLabels: { role: node } }
