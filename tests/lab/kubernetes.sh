# A Kubernetes cluster, for helm.sh and kustomize.sh.
export KUBECONFIG=/state/kubeconfig IPV6=${IPV6:-0}
# With IPV6=1, pods and services have only IPv6. The machines and the control plane keep IPv4.
if ((IPV6)); then services=fd00:2::/112 gateway=fd00::100; else services=10.2.0.0/24 gateway=$hub; fi

k() { kubectl -n "$namespace" "$@"; }
get() { k get "$1" -o "jsonpath={$2}" "${@:3}"; }
# The host of a service, as in a URL.
address_of() { get "service/$1" .spec.clusterIP | sed 's/.*:.*/[&]/'; }
# are_ready COUNT ROLE: exactly so many pods have the role, and all are ready.
are_ready() { k get pods -l "role=$2" --no-headers | awk -v n="$1" '{ print } / 1\/1 +Running/ { ready++ } END { exit NR != n || ready != n }'; }
rolled_out() { k rollout status "$1" --timeout 10m > /dev/null; }
# row TITLE: the first command for the namespace in a row of the manual's tables.
row() { grep -m 1 "^| $1 |" /repository/docs/deployment.md | grep -o '`kubectl -n [^`]*' | sed -n "1s/.kubectl/kubectl/p" | grep . || echo false; }

control_plane() {
  [ -e signing.key ] || openssl genrsa -out signing.key
  echo lab,operator,operator,system:masters > tokens.csv
  cat > $KUBECONFIG << END
kind: Config
current-context: lab
contexts: [{ name: lab, context: { cluster: lab, user: lab } }]
clusters: [{ name: lab, cluster: { server: "https://$hub:6443", insecure-skip-tls-verify: true } }]
users: [{ name: lab, user: { token: lab } }]
END
  daemon etcd etcd --data-dir etcd --unsafe-no-fsync
  daemon api kube-apiserver --etcd-servers http://127.0.0.1:2379 --{bind,advertise}-address=$hub --cert-dir api --token-auth-file tokens.csv \
    --service-account-issuer lab --service-account-{,signing-}key-file=signing.key --service-cluster-ip-range $services \
    --kubelet-preferred-address-types InternalIP --feature-gates PodTopologyLabelsAdmission=true --endpoint-reconciler-type none
  await "the API server is ready" kubectl get --raw /readyz
  for part in controller-manager scheduler; do daemon $part kube-$part --kubeconfig $KUBECONFIG --secure-port 0 --leader-elect=false; done
  # As kubeadm sets it up: an answer may be 30 s old.
  printf '%s\n' ". {" "bind $gateway" "cache 30" "kubernetes cluster.local {" "kubeconfig $KUBECONFIG lab" "ttl 30" "}" "}" > Corefile
  daemon dns coredns
}

# The subnet of the pods of machine N, and the machine's address for them.
pods_of() { if ((IPV6)); then echo "fd00:1:$1::/64"; else echo "10.1.$1.0/24"; fi; }
router_of() { if ((IPV6)); then echo "fd00::$1"; else echo "10.0.0.$1"; fi; }

machine() {
  descend "m$1"
  exec nsenter "--net=/run/netns/m$1" unshare --mount --pid --ipc --uts --cgroup --kill-child bash "$here/machine.sh" "$1" "$(pods_of "$1")" $gateway
}

# Directories that every machine can mount. Each is used once.
volumes() {
  for n in $(seq 40); do
    mkdir -p "volumes/v$n"
    jq -n --arg name "v$n" '{ apiVersion: "v1", kind: "PersistentVolume", metadata: { $name }, spec: {
      accessModes: ["ReadWriteOnce"], capacity: { storage: "50Gi" }, local: { path: "/state/volumes/\($name)" },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: "kubernetes.io/hostname", operator: "Exists" }] }] } } } }'
  done | kubectl apply -f - > /dev/null
}

# kubernetes MACHINES
kubernetes() {
  ((!IPV6)) || ip address add $gateway/64 dev switch nodad
  control_plane
  for n in $(seq "$1"); do
    connect "$n"
    ((!IPV6)) || ip -n "m$n" address add "fd00::$n/64" dev eth0 nodad
    ip route add "$(pods_of "$n")" via "$(router_of "$n")"
    for other in $(seq "$1" | grep -vx "$n"); do ip -n "m$n" route add "$(pods_of "$other")" via "$(router_of "$other")"; done
    daemon "m$n" machine "$n"
  done
  volumes
  await "$1 machines are ready" kubectl wait --for condition=Ready $(seq -f node/m%g "$1")
  # Only the writer calls the address of a service. The zeros keep the proxy from changing the kernel's settings.
  ip route add $services dev switch
  daemon proxy kube-proxy --kubeconfig $KUBECONFIG --hostname-override m1 \
    --{oom-score-adj,conntrack-max-per-core,conntrack-tcp-timeout-established,conntrack-tcp-timeout-close-wait}=0
}
