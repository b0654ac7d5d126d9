# The nodes of one zone. Replace zone-c with the label of its machines.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../nodes/set]
nameSuffix: -c
labels:
  # Where the pods must run, and the zone that they report.
  - pairs: { topology.kubernetes.io/zone: "zone-c" }
    fields: [{ path: spec/template/spec/nodeSelector, create: true }, { path: spec/template/metadata/annotations, create: true }]
  - pairs: { set: c }
    fields: [{ path: spec/selector/matchLabels }, { path: spec/template/metadata/labels }]
