# The demo server Silo: three nodes, called over HTTPS at https://http.actors.svc.cluster.local:8080. What you change is in this file.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: actors
resources: [../nodes]
replicas: [{ name: node, count: 3 }]
images:
  - { name: silo, newName: actors-silo, newTag: "1" }
  - { name: actors-tool, newName: actors-tool, newTag: "1" }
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
                env:
                  - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
                  - { name: CERTIFICATE, value: $(POD) }
                  # "true" once the cluster runs: a node that is added later then waits for the cluster.
                  - { name: Actors__Join, value: "false" }
                  # Empty without zones.
                  - name: Actors__Zone
                    valueFrom: { fieldRef: { fieldPath: "metadata.annotations['topology.kubernetes.io/zone']" } }
                args:
                  - --node=$(POD)
                  # Whole names: a pod finds its own one in its /etc/hosts, which is never out of date.
                  - "--cluster=node-0=node-0.nodes.actors.svc.cluster.local:7100,\
                     node-1=node-1.nodes.actors.svc.cluster.local:7100,\
                     node-2=node-2.nodes.actors.svc.cluster.local:7100"
                  - "--listen=::"
                  - --data=/data
                  - "--urls=https://[::]:8080"
                  - --allowed-hosts=http.actors.svc.cluster.local
                  - --tls-ca=/certificates/ca.pem
                  - --tls-cert=/certificates/$(CERTIFICATE).pem
                  - --tls-key=/certificates/$(CERTIFICATE).key
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
