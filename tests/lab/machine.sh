# The first process of a Kubernetes machine, with containerd and a kubelet: machine.sh N POD_SUBNET NAME_SERVER
set -eu
source /repository/tests/lab/isolation.sh
n=$1
hostname "m$n"
umount --lazy /sys
mount_kernel v1
mount -t tmpfs run /run
for folder in /var/log /var/lib/{cni,containerd,kubelet}; do
  mkdir -p "/state/m$n$folder"
  mount --mkdir --bind "/state/m$n$folder" "$folder"
done

# A kubelet insists on these values. It reads them from plain files, and the host keeps its own.
pretend() { echo "$2" > "/run/${1##*/}"; mount --bind "/run/${1##*/}" "/proc/sys/$1"; }
pretend kernel/panic 10
pretend kernel/panic_on_oops 1
pretend kernel/keys/root_maxkeys 1000000
pretend kernel/keys/root_maxbytes 25000000
pretend vm/overcommit_memory 1
pretend vm/panic_on_oom 0
mount --make-rshared /

sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
# Without an address of its own, a bridge changes its address as pods come and go.
ip link add cni0 address "02:00:00:00:02:0$n" type bridge
mkdir /run/network
jq -n --arg subnet "$2" '{ cniVersion: "0.4.0", name: "lab", type: "bridge", isDefaultGateway: true, ipam: { type: "host-local", $subnet } }' \
  > /run/network/lab.conf

cat > /run/containerd.toml << END
version = 2
disabled_plugins = [$(printf '"io.containerd.snapshotter.v1.%s",' aufs btrfs devmapper zfs)]
[plugins."io.containerd.grpc.v1.cri"]
restrict_oom_score_adj = true
sandbox_image = "pause:1"
cni = { bin_dir = "/usr/lib/cni", conf_dir = "/run/network" }
END
containerd --config /run/containerd.toml --log-level warn &
until ctr version &> /dev/null; do sleep 1; done
ctr --namespace k8s.io images import /lab/images.tar
kubelet --kubeconfig "$KUBECONFIG" --config /repository/tests/lab/kubelet.yaml --node-ip "10.0.0.$n" --max-open-files "$(ulimit -Hn)" \
  --node-labels "topology.kubernetes.io/zone=zone-$((n % 3))" --housekeeping-interval 60s --cluster-dns "$3" &
wait
