# Nodes n1 to n3 and guests g1, g2 and so on as processes, in a network of their own; sourced after bank.sh. $bin has what shop/build has made, and the
# file "events" what the silos have noted. With LOOPBACK, the silos use the 200 ports from that one on, in the network of the machine.
[ "${LOOPBACK:-}" ] || ip link set lo up
first_port=${LOOPBACK:-7100}
declare -A process
trap 'kill -9 $(jobs -p) 2> /dev/null || true; wait 2> /dev/null || true' EXIT

number() { [ "${1:0:1}" = n ] && echo "${1#n}" || echo $((10 + ${1#g})); }
port() { echo $((first_port + 10 * (${1#n} - 1))); }
at() { echo "http://127.0.0.1:$((first_port + 150 + $(number "$1")))"; }
# Those of a silo, as KEY=VALUE.
settings() {
  local each
  printf '%s\n' "Urls=$(at "$1")" Orleans:Clustering:ProviderType=WriteOnce
  for each in 1 2 3; do echo "Orleans:Clustering:Nodes:n$each=127.0.0.1:$(port n$each)"; done
  if [ "${1:0:1}" = n ]; then
    printf 'Orleans:Clustering:%s\n' "Node=$1" "DataDirectory=data/$1"
  else
    printf 'Orleans:%s\n' Clustering:Votes=false "Name=$1" \
      Endpoints:{AdvertisedIPAddress=127.0.0.1,SiloPort=$((first_port + 100 + $(number "$1"))),GatewayPort=0}
  fi
}
# Starts a silo: its name, further settings, and its command.
launch() {
  local own
  mapfile -t own < <(settings "$1")
  env "${own[@]}" "${@:2}" >> "$1.log" 2>> events &
  process[$1]=$!
}
server() { launch "$1" Logging:LogLevel:Orleans=Warning dotnet "$bin/actors-node/Actors.Node.dll"; }
servers() {
  local node
  for node in n1 n2 n3; do server $node; done
  for node in n1 n2 n3; do await "$node is ready" is_up $node; done
}
is_up() { alive "$1" || fail "$1 has ended"; ready "$1"; }
alive() { kill -0 "${process[$1]}" 2> /dev/null; }
end() { kill "-$2" "${process[$1]}" 2> /dev/null || true; wait "${process[$1]}" 2> /dev/null || true; }
actors() { timeout --foreground 900 dotnet "$bin/actors-tool/Actors.Tool.dll" "$@" 2>> tool.log; }
# Whether a file has lines, and each has happened since line $2 of the events.
happened() { [ -s "$1" ] && [ -z "$(comm -23 <(sort -u "$1") <(tail -n "+$2" events | sort -u))" ]; }
