# Three nodes and room for a fourth, or as many as machines says, each in a network namespace of its own, and one for callers; sourced by the scripts
# beside this file. As root. With LOOPBACK, the nodes share the 200 ports from that one on instead: no root, and no partitions.
[ "${LOOPBACK:-}" ] || [ "$(id -u)" = 0 ] || { echo "Run this as root: it makes network namespaces." >&2; exit 1; }
work=$(mktemp -d)
nodes="n1 n2 n3" machines=${machines:-4}
silo=${SERVER:-Silo/bin/Release/net10.0/Silo.dll}
declare -A pid joins

# The nodes and their base ports, as --cluster takes them.
list() { local node; for node; do echo "$node=$(endpoint "$node")"; done | sort -u | paste -sd,; }
endpoint() { echo "10.99.0.${1#n}:7100"; }
http() { echo "http://10.99.0.${1#n}:5080"; }

in_node() { ip netns exec "chaos-$1" "${@:2}"; }
exec_node() { exec ip netns exec "chaos-$1" "${@:2}"; }
in_hub() { ip netns exec chaos-hub "$@"; }
curl() { in_hub curl "$@"; }

# Projects to build, Release. With NO_BUILD=1 they are taken as they are.
build() {
  [ -z "${NO_BUILD:-}" ] || return 0
  for project; do
    dotnet build "$project" -c Release -v quiet --nologo > "$work/build.log" || { cat "$work/build.log"; exit 1; }
  done
}

network_up() {
  ip netns add chaos-hub
  in_hub ip link add br0 type bridge
  in_hub ip addr add 10.99.0.254/24 dev br0
  in_hub ip link set br0 up
  in_hub ip link set lo up
  for i in $(seq "$machines"); do
    ip netns add "chaos-n$i"
    in_node "n$i" ip link set lo up
    in_node "n$i" ip link add eth0 type veth peer name "port$i" netns chaos-hub
    in_node "n$i" ip addr add "10.99.0.$i/24" dev eth0
    in_node "n$i" ip link set eth0 up
    in_hub ip link set "port$i" master br0
    in_hub ip link set "port$i" up
  done
}
network_down() { for n in hub $(seq -f n%g "$machines"); do ip netns del "chaos-$n" 2>/dev/null || true; done; }

if [ "${LOOPBACK:-}" ]; then
  endpoint() { echo "127.0.0.1:$((LOOPBACK + 10 * (${1#n} - 1)))"; }
  http() { echo "http://127.0.0.1:$((LOOPBACK + 150 + ${1#n}))"; }
  in_node() { fail "$2 needs a network namespace: run the script without LOOPBACK"; }
  exec_node() { exec "${@:2}"; }
  in_hub() { env "$@"; }
  network_up() { :; }
  network_down() { :; }
fi
cluster=$(list $nodes)

start() {
  # Replaces the shell, so that the process id is the node's own. A developer's environment lets other machines change the nodes over HTTP.
  DOTNET_ENVIRONMENT=Development exec_node "$1" dotnet "$silo" --node "$1" --cluster "$(list $nodes "$1")" ${joins[$1]:-} \
    ${SERVER:+--api --cluster-id actors} --insecure --urls "$(http "$1")" --data "$work/$1" >> "$work/$1.log" 2>&1 &
  pid[$1]=$!
}

# Whether a quorum votes, asked at one node.
has_quorum() { alive "$1" || fail "$1 has ended"; curl -sf -m 10 -o /dev/null "$(http "$1")/health/quorum"; }
ready() { await "$1 has a quorum" has_quorum "$1"; }
alive() { kill -0 "${pid[$1]}" 2> /dev/null; }

# What happens to a node, and how it ends.
kill_node() { kill -9 "${pid[$1]}"; wait "${pid[$1]}" 2> /dev/null || true; }
pause() { kill -STOP "${pid[$1]}"; }
go_on() { kill -CONT "${pid[$1]}"; }
others() { for n in n1 n2 n3 n4; do [ "$n" = "$1" ] || echo -n "10.99.0.${n#n}, "; done; }
filter() { in_node "$1" nft -f - <<< "add table inet cut; add chain inet cut c { type filter hook $2 priority 0; }; add rule inet cut c ip ${3} { $(others "$1") } drop"; }
cut_in() { filter "$1" input saddr; }
cut_out() { filter "$1" output daddr; }
cut_both() { in_node "$1" nft -f - <<< "add table inet cut; add chain inet cut i { type filter hook input priority 0; }; add chain inet cut o { type filter hook output priority 0; }; add rule inet cut i ip saddr { $(others "$1") } drop; add rule inet cut o ip daddr { $(others "$1") } drop"; }
heal() { in_node "$1" nft delete table inet cut; }
# Its disk is lost; a new one may have a lost+found.
wipe() { ! alive "$1" || kill_node "$1"; find "$work/$1" -mindepth 1 ! -name lost+found -delete; }

stop_all() {
  for n in "${!pid[@]}"; do kill -CONT "${pid[$n]}" 2>/dev/null || true; kill -9 "${pid[$n]}" 2>/dev/null || true; done
  wait 2>/dev/null || true
  network_down
}
trap stop_all EXIT
