# The sample Bank on $size nodes in the zones a, b and c, each on a machine of its own, and callers of its registers, its map and its locks;
# sourced by
# tests/chaos/zones. As root.
machines=$((size + size / 3))
source tests/chaos/cluster.sh
source tests/chaos/bank.sh
build samples/Bank Client src/Actors.Tool
bank=${BANK:-$PWD/samples/Bank/bin/Release/net10.0} client=$PWD/Client/bin/Release/net10.0 tool=$PWD/src/Actors.Tool/bin/Release/net10.0
nodes=$(seq -f n%g "$size" | paste -sd' ') zones=(c a b) step=0
# The machine of each silo, and its setting. n1 and n4 are in a.
declare -A on=() zone=()
for node in $nodes; do on[$node]=$node zone[$node]=${zones[${node#n} % 3]}; done
trap 'kill $(jobs -p) 2>/dev/null || true; stop_all' EXIT
echo "# data, logs and histories in $work" >&2
network_up

host() { echo "10.99.0.${on[$1]#n}"; }
at() { http "${on[$1]}"; }
of() { for node in $nodes; do [ "${zone[$node]}" != "$1" ] || echo "$node"; done; }
outside() { for node in $nodes; do [ "${zone[$node]}" = "$1" ] || echo "$node"; done; }
# The silos to which a load balancer would send calls.
serve() { printf '%s\n' "$@" > serving.new; mv serving.new serving; }
any() { shuf -n 1 serving; }
# Runs the command at any node. Exit code 3 is no answer, as from a busy machine, and each command may be repeated.
actors() {
  local code
  for _ in $(seq 10); do
    in_hub timeout 300 dotnet "$tool/Actors.Tool.dll" "$@" --node "$(host "$(any)"):7100" && code=0 || code=$?
    [ $code = 3 ] || break
  done
  return $code
}
# A cut separates a machine from the other zones. Callers still reach it.
others() { for node in $nodes; do [ "${on[$node]}" != "$1" ] || for other in $(outside "${zone[$node]}"); do echo -n "$(host "$other"), "; done; done; }

# Starts a silo, with further settings as KEY=VALUE.
start() {
  local key=Orleans__Clustering__ other settings=("Urls=$(at "$1")" AnonymousApi=true Orleans__ClusterId=actors Orleans__ServiceId=actors)
  settings+=("${key}ProviderType=WriteOnce" "${key}Insecure=true" "${key}StartTimeout=00:03:00" "${key}Node=$1")
  for other in $nodes; do settings+=("${key}Nodes__$other=$(host "$other"):7100"); done
  settings+=("${key}DataDirectory=data/$1" "${key}Zone=${zone[$1]}")
  settings+=(Logging__LogLevel__Microsoft=Warning Logging__Console__FormatterName=simple "Logging__Console__FormatterOptions__TimestampFormat=HH:mm:ss ")
  exec_node "${on[$1]}" env "${settings[@]}" "${@:2}" dotnet "$bank/Bank.dll" "$1" >> "$1.log" 2>&1 &
  pid[$1]=$!
}
ended() { ! alive "$1"; }
# Sends silos a signal, all at once, and waits until they have ended.
end() {
  local node
  for node in "${@:2}"; do kill "-$1" "${pid[$node]}"; done
  for node in "${@:2}"; do await "$node ends" ended "$node"; wait "${pid[$node]}" || true; done
} 2> >(grep -v Killed >&2)
await_ready() { local node; for node; do await "$node is ready" ready "$node"; done; }
status_is() { [ "$(answers api/cluster | jq "$1")" = true ]; }
# Waits until all nodes vote in the zones of their settings, and nothing changes.
await_zones() {
  local wanted; wanted=$(for node in $nodes; do echo "{\"$node\":\"${zone[$node]}\"}"; done | jq -sc add)
  await "the nodes vote in the zones $wanted" status_is ".settled and ([.nodes[] | select(.state == \"Voting\") | {(.name): .zone}] | add) == $wanted"
}

# Begins callers of registers over HTTP, one for each node.
call() {
  local cluster addresses
  cluster=$(for node in $nodes; do echo "$node=$(host "$node"):7100"; done | paste -sd,)
  addresses=$(for node in $nodes; do echo "$(at "$node")/api"; done | paste -sd,)
  calls=calls-$((++step))
  exec_node hub dotnet "$client/Client.dll" torture --json --cluster "$cluster" --http "$addresses" --history "$calls.jsonl" --keys 200 \
    --callers $((size + 1)) --pause "${PAUSE:-200ms}" --duration 1h --connect-timeout 60 > "$calls.json" 2> "$calls.errors" &
  pid[callers]=$!
  await "the callers begin" test -s "$calls.jsonl"
}
# Ends the callers. Demands a linearizable history, and that the callers at the given nodes have decided, without any error.
judge() {
  local spared
  spared=$(printf '%s\n' "$@" | jq -R . | jq -sc .)
  end TERM callers
  verdict_of_history "$calls" "$(at "$(any)")/api"
  note "  $calls: $(jq -r --argjson spared "$spared" '[.routes[] | select(.through | IN($spared[]))] as $routes
    | "\(.all.calls) calls, linearizable, \([.all.errors[]] | add + 0) errors"
    + if $routes == [] then ""
      else "; through \($spared | join(" ")): \([$routes[].errors[]] | add + 0), p99 \([$routes[].p99Ms] | max | round) ms" end' \
    "$calls.json")"
  jq -e --argjson spared "$spared" '[.routes[] | select((.through | IN($spared[])) and .errors == {} and .decisions > 0)] | length' \
    "$calls.json" | grep -qx $# || fail "callers at $* saw errors, or decided nothing: see $calls.json"
}

# Writes registers and items of the map, and takes locks, at one silo. No call is repeated, so none may fail.
write() {
  local api; api=$(at "$1")/api
  for path in "registers/kept/$((++step))/[1-50]" "kv/kept/$step/[1-20]"; do
    curl -sS --fail-with-body --fail-early -m 30 -X PUT -H 'Content-Type: text/plain' -d "$step" "$api/$path" > answer || fail "$1: $(cat answer)"
  done
  curl -sS --fail-with-body --fail-early -m 30 -H 'Content-Type: application/json' -d '{"owner":"chaos","leaseSeconds":30}' \
    "$api/locks/$step-[1-20]/acquire" > answer || fail "$1: $(cat answer)"
  echo "$step" >> written
}
# Demands that a silo reads all that a file of such writes has.
check_written() {
  local api each; api=$(at "$1")/api
  verdict "registers and items at $1" $((70 * $(lines "$2"))) "$(while read -r each; do
    curl -s -m 30 -w '\n' "$api/registers/kept/$each/[1-50]" "$api/kv/kept/$each/[1-20]" | grep -x "$each"
  done < "$2" | wc -l)"
}
# Demands that everything works at the silos that serve, and that nothing is lost.
works() {
  write "$(any)"
  check_written "$(any)" written
  goes_on "$1"
}
