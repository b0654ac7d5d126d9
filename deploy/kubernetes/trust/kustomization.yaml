# Makes all pods trust the CAs in ca.pem of the ConfigMap "trust", so that the CA of cert-manager can change. Add it to the folder that you
# apply. For Silo, also change --tls-ca to /trust/ca.pem.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: StatefulSet|Deployment }
    patch: |
      - { op: add, path: /spec/template/spec/volumes/-, value: { name: trust, configMap: { name: trust } } }
      - { op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: { name: trust, mountPath: /trust, readOnly: true } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: Orleans__Clustering__Tls__CaFile, value: /trust/ca.pem } }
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
