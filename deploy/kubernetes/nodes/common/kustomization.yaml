# What a cluster has once, with or without zones.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [services.yaml, backup.yaml]
