# Makes the nodes run the server actors-node, and adds the application as guests.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components: [../../application/pods]
patches:
  - target: { kind: StatefulSet }
    patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: node
      spec:
        template:
          spec:
            containers:
              - name: silo
                image: actors-node
                env: [{ name: Urls, value: "https://0.0.0.0:8080" }]
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
  # The service http has only the application.
  - target: { kind: StatefulSet }
    patch: |
      - { op: remove, path: /spec/template/metadata/labels/serves }
  - target: { kind: Deployment }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/envFrom/-, value: { configMapRef: { name: application } } }
