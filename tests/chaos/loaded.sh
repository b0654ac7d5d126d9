# Processes of LoadedNodeTests in a network of their own, and the check of their events; sourced by the scripts beside this file. As root.
[ "${ACTORS_NETWORK:-}" ] || exec env ACTORS_NETWORK=own unshare -n "tests/chaos/${0##*/}" "$@"
ip link set lo up
work=$(mktemp -d) nodes="n1 n2 n3"
declare -A process=()
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null || true' EXIT

# Builds a project, unless the folder of a build is given, and copies that to a folder. The test runner makes the folder of its program the current one.
copy_build() {
  [ -n "$2" ] || dotnet build "$1" -v quiet --nologo > "$work/build.log" || { cat "$work/build.log"; exit 1; }
  cp -r "${2:-$1/bin/Debug/net10.0}/." "$3"
}
# All append to one file, so its lines are in the order in which things happened.
start() {
  rm -f "$1.ready"
  STREAMS_NODE=$1 ./Actors.Streaming.Tests -noColor -class '*LoadedNodeTests' >> events 2>> "$1.log" &
  process[$1]=$!
}
alive() { kill -0 "${process[$1]}" 2>/dev/null; }
# Waits until all nodes run. One that was declared dead while it was paused ends by itself.
whole() {
  local node ready=0 end=$((SECONDS + 300))
  until [ $ready = "$(wc -w <<< "$nodes")" ]; do
    [ $SECONDS -lt $end ] || fail "a node does not start"
    sleep 1
    ready=0
    for node in $nodes; do
      if ! alive "$node"; then
        wait "${process[$node]}" 2>/dev/null || true
        start "$node"
      elif [ -e "$node.ready" ]; then
        ready=$((ready + 1))
      fi
    done
  done
}
signal() { kill "-$1" "${process[$2]}" 2>/dev/null || true; }
kill_node() { signal KILL "$1"; wait "${process[$1]}" 2>/dev/null || true; }

# What a subscription is told first counts; the same event later is a repetition. An event that was not confirmed may come or not.
cat > "$work/check.awk" <<'AWK'
NR == FNR { if ($1 == "sent") { sent[$2, $3]; total[$2]++; confirmed++ } next }
$1 != "got" { next }
($2, $3) in token { if (token[$2, $3] == $4) again++; else wrong("event " $3 " has two tokens for " $2); next }
{ token[$2, $3] = $4; stream = $2; sub(/-explicit$/, "", stream) }
(stream, $3) in sent { if ($3 < last[$2]) wrong("event " $3 " came to " $2 " after " last[$2]); last[$2] = $3; came[$2]++ }
function wrong(what) { if (!problem) problem = what }
END {
  for (stream in total) { missing += total[stream] - came[stream] + total[stream] - came[stream "-explicit"] }
  print 2 * confirmed, 2 * confirmed - missing, again + 0, problem
}
AWK
# Stops the senders, and waits until all their events have come to both subscriptions. Sets result.
drain() {
  local due came again problem
  touch stop
  for _ in $(seq 60); do
    sleep 5
    read -r due came again problem < <(awk -f check.awk events events)
    [ -z "$problem" ] || fail "$problem"
    [ "$came" != "$due" ] || break
  done
  verdict deliveries "$due" "$came"
  result="$((due / 2)) events came to both subscriptions in order; $again came again"
}
