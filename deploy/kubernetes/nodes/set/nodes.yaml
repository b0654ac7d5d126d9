apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node
spec:
  serviceName: nodes
  replicas: 3
  # One node alone is never ready: all start at once. Updates still take one after the other.
  podManagementPolicy: Parallel
  # An update stops at a version that fails this soon. Before 1.34, Kubernetes ignores this with Parallel: see preStop.
  minReadySeconds: 10
  selector: { matchLabels: { role: node } }
  template:
    metadata:
      labels: { role: node, serves: http }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        # The user "app" of .NET's images.
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        # A machine with two nodes takes the quorum with it. A node rather waits for one of its own.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { role: node } }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { role: node } }
      containers:
        - name: silo
          image: silo
          ports:
            - { name: http, containerPort: 8080 }
            - { name: silo, containerPort: 7100 }
            - { name: gateway, containerPort: 7101 }
            - { name: cluster, containerPort: 7102 }
          # A node waits for a majority, however long that takes.
          startupProbe: { httpGet: { path: /health/live, port: http }, periodSeconds: 5, failureThreshold: 720 }
          livenessProbe: { httpGet: { path: /health/live, port: http }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /health/ready, port: http }, periodSeconds: 5, timeoutSeconds: 5 }
          lifecycle:
            # The node still votes meanwhile. Callers of the service http stop coming, and the other nodes count again on the one that
            # was updated or evicted just before.
            preStop: { sleep: { seconds: 10 } }
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            # The whole volume, without subPath: only so do new certificates arrive.
            - { name: certificates, mountPath: /certificates, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: certificates
          secret: { secretName: certificates, defaultMode: 0440 }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
