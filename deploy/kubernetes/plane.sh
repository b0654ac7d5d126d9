# Starts a control plane of Kubernetes with its scheduler, on loopback at $port and the two ports above it, with files in $work. Sourced by check.
# Takes Kubernetes, Helm and etcd from PATH, or else from conda-forge with micromamba. Machines and volumes are only entries: no kubelet runs.
if ! command -v kube-apiserver > /dev/null || ! command -v etcd > /dev/null || ! command -v helm > /dev/null; then
  tools=$(realpath -m "$(dirname "${BASH_SOURCE[0]}")/../../artifacts/kubernetes")
  [ -x "$tools/bin/helm" ] || micromamba create -y -q -p "$tools" -c conda-forge kubernetes-{server,client,helm} etcd jq
  PATH=$tools/bin:$PATH
fi
work=$(mktemp -d)
# The latest first: the API server does not end without etcd.
trap 'for job in $(jobs -p | tac); do kill $job 2> /dev/null && wait $job || true; done; rm -rf "$work"' EXIT
fail() { echo "FAILED: $*" >&2; exit 1; }

etcd --data-dir "$work/etcd" --listen-client-urls "http://127.0.0.1:$port" --advertise-client-urls "http://127.0.0.1:$port" \
  --listen-peer-urls "http://127.0.0.1:$((port + 1))" &> "$work/etcd.log" &
openssl ecparam -genkey -name prime256v1 -noout -out "$work/accounts.key" 2> /dev/null
echo "check,check,check,system:masters" > "$work/tokens"
kube-apiserver --etcd-servers "http://127.0.0.1:$port" --bind-address 127.0.0.1 --secure-port "$((port + 2))" --cert-dir "$work" \
  --token-auth-file "$work/tokens" --service-account-issuer check --service-account-key-file "$work/accounts.key" \
  --service-account-signing-key-file "$work/accounts.key" --service-cluster-ip-range 10.0.0.0/24 --endpoint-reconciler-type none \
  --advertise-address 127.0.0.1 --disable-admission-plugins TaintNodesByCondition &> "$work/server.log" &
export KUBECONFIG=$work/config KUBECACHEDIR=$work/cache
cat > "$KUBECONFIG" << END
{ kind: Config, current-context: check, contexts: [{ name: check, context: { cluster: check, user: check } }], users: [{ name: check, user: { token: check } }],
  clusters: [{ name: check, cluster: { server: "https://127.0.0.1:$((port + 2))", insecure-skip-tls-verify: true } }] }
END
until kubectl get --raw /readyz &> /dev/null; do
  jobs -r | grep -q kube-apiserver || { tail -n 5 "$work"/*.log; fail "the API server has ended"; }
  sleep 0.5
done
kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --horizontal-pod-autoscaler-sync-period 2s \
  --controllers "$(printf '%s-controller,' serviceaccount statefulset deployment replicaset disruption horizontal-pod-autoscaler job cronjob \
    garbage-collector pod-garbage-collector persistentvolume-binder persistentvolumeclaim-protection | sed 's/,$//')" &> "$work/controllers.log" &
kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 &> "$work/scheduler.log" &

# Volumes of the network, which every machine can mount.
for volume in $(seq 200); do
  echo ---
  echo "{ apiVersion: v1, kind: PersistentVolume, metadata: { name: volume-$volume },
    spec: { capacity: { storage: 50Gi }, accessModes: [ReadWriteOnce], hostPath: { path: $work/volume-$volume } } }"
done | kubectl create -f - > /dev/null

# With ZONE, they are in that zone.
machines() {
  local name
  for name; do
    kubectl create -f - > /dev/null << END
apiVersion: v1
kind: Node
metadata: { name: $name, labels: { kubernetes.io/hostname: $name${ZONE:+, topology.kubernetes.io/zone: $ZONE} } }
status: { allocatable: { cpu: "64", memory: 256Gi, pods: "110" } }
END
  done
}

# Waits until a command prints what is expected.
expect() {
  local what=$1 expected=$2 found= end=$((SECONDS + ${PATIENCE:-120}))
  shift 2
  while [ $SECONDS -lt $end ]; do
    found=$("$@" 2>&1 | xargs) || true
    [ "$found" = "$expected" ] && return
    sleep 0.25
  done
  fail "$what: expected '$expected', found '$found'"
}
