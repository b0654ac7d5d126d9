# Makes all pods trust the CAs in ca.pem of the ConfigMap "trust", so that the CA of cert-manager can change. The folder cert-manager includes it.
# For Silo, also change --tls-ca to /trust/ca.pem.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # The follower takes its settings from the nightly job.
  - target: { kind: StatefulSet|Deployment, labelSelector: role!=follower }
    patch: |
      apiVersion: apps/v1
      kind: any
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: silo
                env: [{ name: Orleans__Clustering__Tls__CaFile, value: /trust/ca.pem }]
                volumeMounts: [{ name: trust, mountPath: /trust, readOnly: true }]
            volumes: [{ name: trust, configMap: { name: trust } }]
  - patch: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        jobTemplate:
          spec:
            template:
              spec:
                containers:
                  - name: backup
                    env: [{ name: ACTORS_TLS_CA, value: /trust/ca.pem }]
                    volumeMounts: [{ name: trust, mountPath: /trust, readOnly: true }]
                volumes: [{ name: trust, configMap: { name: trust } }]
