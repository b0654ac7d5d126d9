# Nodes without zones, in one StatefulSet, and their backups.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [common, set]
