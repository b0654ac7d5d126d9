# Nodes in three zones, and their backups. Each zone has a StatefulSet, so a pod stays in its zone even if it loses its volume.
# For Silo, change "resources", "replicas" and the names of the nodes in ../silo as ../zones-3 or ../zones-6 has them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../nodes/common, a, b, c]
patches:
  # Otherwise an update would stop a node in each zone at the same time. docs/deployment.md updates one zone after the other.
  - target: { kind: StatefulSet }
    patch: |
      - { op: add, path: /spec/updateStrategy, value: { type: OnDelete } }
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
                    env: [{ name: ACTORS_NODE, value: "node-a-0.nodes:7100,node-b-0.nodes:7100,node-c-0.nodes:7100" }]
