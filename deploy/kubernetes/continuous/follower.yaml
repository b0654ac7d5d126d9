apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: chains
spec:
  accessModes: [ReadWriteOnce]
  # Room for all chains of --keep, and a further full backup.
  resources: { requests: { storage: 50Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: follower
  labels: { role: follower }
spec:
  # A directory takes one follower.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { role: follower }
  template:
    metadata:
      labels: { role: follower }
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        # Otherwise each mount opens all backups to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: follower
          image: actors-tool
          env: []
          args: [backup, /chains, --follow, --keep=7d]
          resources:
            requests: { cpu: 100m, memory: 256Mi }
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: chains, mountPath: /chains }
            - { name: certificates, mountPath: /certificates, readOnly: true }
            - { name: trust, mountPath: /trust, readOnly: true }
            - { name: tmp, mountPath: /tmp }
        # A copy that fails ends this container, so it shows in the restarts of the pod. The follower goes on.
        - name: copy
          image: rclone
          command: [sh, -ec, "trap exit TERM; while :; do timeout 21600 sh /scripts/copy-backups /chains offsite: $KEEP; sleep 60 & wait; done"]
          env: [{ name: RCLONE_CONFIG, value: /rclone/rclone.conf }, { name: KEEP, value: 7d }]
          resources:
            requests: { cpu: 50m, memory: 128Mi }
          securityContext: *restricted
          volumeMounts:
            - { name: chains, mountPath: /chains, readOnly: true }
            - { name: rclone, mountPath: /rclone, readOnly: true }
            - { name: scripts, mountPath: /scripts, readOnly: true }
      volumes:
        - name: chains
          persistentVolumeClaim: { claimName: chains }
        - name: certificates
        - name: trust
          configMap: { name: trust, optional: true }
        - name: tmp
          emptyDir: {}
        - name: rclone
          secret: { secretName: rclone, defaultMode: 0440, optional: true }
        - name: scripts
          configMap: { name: copy-backups }
