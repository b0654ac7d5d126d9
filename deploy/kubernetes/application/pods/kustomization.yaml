# Makes the nodes run an application, and adds its guests.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [guests.yaml]
patches: [{ path: node.yaml, target: { kind: StatefulSet } }]
