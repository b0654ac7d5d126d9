# The ClusterId of the application, and the --id of the certificates. It cannot change later.
clusterId: default
clusterDomain: cluster.local

images:
  # The registry of actors-node and actors-tool, whose tag is the chart's appVersion. A released chart names its own registry.
  registry: ""
  # Full image names. Without these and a registry, the machines must have actors-node:1 and actors-tool:1.
  node: ""
  tool: ""
  rclone: rclone/rclone:1
imagePullSecrets: []

# The number of nodes, 3 to 15. Each needs a machine of its own. A job adds new nodes to the cluster.
replicas: 3
# For a trial, as in kind: lets nodes share a machine if there are too few machines.
shareMachines: false
# To lower replicas by one, name the last node here. A hook removes the node from the cluster before its pod ends.
remove: ""
# Also refuses a lower count from kubectl and helm rollback. Needs the right to create a ValidatingAdmissionPolicy.
admissionPolicy: true

# Set secret or issuer.
tls:
  # A secret with ca.pem, and NAME.pem and NAME.key for each node and for the operator "backup".
  secret: ""
  # An issuer of cert-manager, whose CSI driver then gives each pod a certificate. Needs trustBundle or caKeepsKey.
  issuer: ""
  # The issuer's kind, such as ClusterIssuer, and its API group. Default: Issuer, and cert-manager.io.
  issuerKind: ""
  issuerGroup: ""
  # A ConfigMap whose ca.pem has all trusted CAs. Without it, a pod trusts the ca.pem of the secret, or the CA of its own certificate.
  trustBundle: ""
  # Whether the issuer's root CA never gets a new key. A Certificate of cert-manager needs privateKey.rotationPolicy: Never for that.
  caKeepsKey: false

# The user and group of all pods. "auto" leaves both to the platform, as OpenShift demands. Set it before the first start.
userId: 1654
# Whether the nodes listen on IPv6 too. Null means false.
ipv6: true

# Spreads the nodes evenly over at least three zones, and tells each node its zone. Kubernetes must copy the label
# topology.kubernetes.io/zone from machines to pods: the feature PodTopologyLabelsAdmission.
zones: false

rollout:
  # Whether updates and drains wait until the nodes are in sync.
  enabled: true
  # How long a started or stopping pod waits for all nodes to be in sync.
  waitSeconds: 300

# Of each node. An empty class is the default class. To change the size later, see "Enlarge the volumes" in docs/deployment.md.
storage: { size: 10Gi, class: "" }
# Changes to the requests and limits of kubernetes/nodes/set/nodes.yaml.
resources: {}
# Of the nodes only, not of the follower and the jobs.
nodeSelector: {}
tolerations: []
# Environment variables of the nodes, such as Orleans__Clustering__BlockCacheBytes.
settings: {}

backups:
  every: 1m
  keep: 7d
  storage: { size: 50Gi, class: "" }
  # A secret whose rclone.conf has the remote "offsite". Empty for no off-site copy.
  offsiteSecret: ""

# Restores the off-site copy into a new cluster. The job changes no cluster that has data.
restore:
  enabled: false
  # Options of "actors restore", such as --at=14:02.
  options: []

# The peers that may reach the nodes, besides the pods of this release. By default, all pods of the namespace.
networkPolicy:
  enabled: true
  clients: [{ podSelector: {} }]
  # These reach only the HTTP port.
  monitors: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } } }]

# A PodMonitor and a PrometheusRule, for the Prometheus Operator.
monitoring:
  enabled: false
  # A secret with ca.pem, prometheus.pem and prometheus.key. Default: tls.secret.
  secret: ""
  # The labels by which Prometheus selects both.
  labels: {}
