# Three servers that keep the data, and an application with plain UseOrleans() as their guests. What you change is in this file.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: shop
resources: [../nodes]
components: [pods, ../rollout]
replicas: [{ name: node, count: 3 }]
images:
  # The application. A new tag restarts no node.
  - { name: silo, newName: shop, newTag: "1" }
  - { name: actors-node, newName: actors-node, newTag: "1" }
  - { name: actors-tool, newName: actors-tool, newTag: "1" }
configMapGenerator:
  # For the application alone: a change restarts no node.
  - name: application
    literals:
      - Orleans__ServiceId=shop
  - name: cluster
    literals:
      - Orleans__ClusterId=shop
      - Orleans__Clustering__ProviderType=WriteOnce
      # Whole names: a pod finds its own one in its /etc/hosts, which is never out of date.
      - Orleans__Clustering__Nodes__node-0=node-0.nodes.shop.svc.cluster.local:7100
      - Orleans__Clustering__Nodes__node-1=node-1.nodes.shop.svc.cluster.local:7100
      - Orleans__Clustering__Nodes__node-2=node-2.nodes.shop.svc.cluster.local:7100
      # A pod that is too early waits instead of failing.
      - Orleans__Clustering__StartTimeout=00:00:00
      - Orleans__Clustering__Tls__CaFile=/certificates/ca.pem
  # A guest refuses these.
  - name: nodes
    literals:
      # "true" once the cluster runs: a node that is added later then waits for the cluster.
      - Orleans__Clustering__Join=false
      # "true" while a new cluster is to wait for a backup.
      - Orleans__Clustering__Restore=false
