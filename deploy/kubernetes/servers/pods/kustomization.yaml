# Makes the nodes run the server actors-node, and adds the application as guests.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components: [../../application/pods]
patches:
  - { path: server.yaml, target: { kind: StatefulSet } }
  # The service http has only the application.
  - target: { kind: StatefulSet }
    patch: |
      - { op: remove, path: /spec/template/metadata/labels/serves }
  - target: { kind: Deployment }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/envFrom/-, value: { configMapRef: { name: application } } }
