apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDomain: cluster.local
# Only the lab reaches the kubelet.
authorization: { mode: AlwaysAllow }
authentication: { webhook: { enabled: false }, anonymous: { enabled: true } }
# The kubelet changes nothing of the host, and does not judge the host's disk and swap.
protectKernelDefaults: true
oomScoreAdj: 0
makeIPTablesUtilChains: false
evictionHard: { memory.available: 1Mi }
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: false
failSwapOn: false
