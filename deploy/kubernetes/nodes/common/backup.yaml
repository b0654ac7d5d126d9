apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  # Room for one backup more than --keep.
  resources: { requests: { storage: 50Gi } }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
spec:
  schedule: "0 3 * * *"
  # With Forbid, a pod on a machine that does not answer would hold back all later backups, even past its deadline.
  concurrencyPolicy: Replace
  jobTemplate:
    spec:
      activeDeadlineSeconds: 21600
      backoffLimit: 3
      template:
        metadata:
          labels: { role: backup }
        spec:
          restartPolicy: Never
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
            - name: backup
              image: actors-tool
              env:
                - { name: ACTORS_NODE, value: "node-0.nodes:7100,node-1.nodes:7100,node-2.nodes:7100" }
                - { name: ACTORS_TLS_CA, value: /certificates/ca.pem }
                - { name: ACTORS_TLS_CERT, value: /certificates/backup.pem }
                - { name: ACTORS_TLS_KEY, value: /certificates/backup.key }
              # A pod on a busy machine can need more than the default of 3 s to connect.
              args: [backup, /backups, --keep=7, --connect-timeout=30]
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backups, mountPath: /backups }
                - { name: certificates, mountPath: /certificates, readOnly: true }
                - { name: tmp, mountPath: /tmp }
          volumes:
            - name: backups
              persistentVolumeClaim: { claimName: backups }
            - name: certificates
              secret:
                secretName: certificates
                defaultMode: 0440
                items: [{ key: ca.pem, path: ca.pem }, { key: backup.pem, path: backup.pem }, { key: backup.key, path: backup.key }]
            - name: tmp
              emptyDir: {}
