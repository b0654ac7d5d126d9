# Makes updates and drains wait until the nodes are in sync. For actors-node, and for an application with MapWriteOnceRollout().
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches: [{ path: probes.yaml, target: { kind: StatefulSet } }]
