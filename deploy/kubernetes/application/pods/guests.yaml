apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: guest
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: guest }
  minReplicas: 2
  maxReplicas: 20
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: guest
spec:
  maxUnavailable: 1
  # A guest that does not serve holds back no drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { role: guest } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guest
spec:
  selector: { matchLabels: { role: guest } }
  template:
    metadata:
      labels: { role: guest, serves: http }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: silo
          image: silo
          envFrom: [{ configMapRef: { name: cluster } }]
          env:
            - { name: Orleans__Clustering__Votes, value: "false" }
            # By itself, Orleans finds only an address of IPv4.
            - { name: Orleans__Endpoints__AdvertisedIPAddress, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: CERTIFICATE, value: guest }
            - { name: Orleans__Clustering__Tls__CertificateFile, value: /certificates/$(CERTIFICATE).pem }
            - { name: Orleans__Clustering__Tls__KeyFile, value: /certificates/$(CERTIFICATE).key }
          ports:
            - { name: http, containerPort: 8080 }
            - { name: silo, containerPort: 11111 }
            - { name: gateway, containerPort: 30000 }
          startupProbe: { httpGet: { path: /health/live, port: http }, periodSeconds: 5, failureThreshold: 720 }
          livenessProbe: { httpGet: { path: /health/live, port: http }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /health/ready, port: http }, periodSeconds: 5, timeoutSeconds: 5 }
          lifecycle:
            preStop: { sleep: { seconds: 5 } }
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: certificates, mountPath: /certificates, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: certificates
          secret:
            secretName: certificates
            defaultMode: 0440
            # The keys of the nodes stay with them.
            items: [{ key: ca.pem, path: ca.pem }, { key: guest.pem, path: guest.pem }, { key: guest.key, path: guest.key }]
        - name: tmp
          emptyDir: {}
