# The form of locks, map and streams with GUESTS: three servers, which are killed and paused in turn, and guests g1, g2 and so on, which do all the work.
# As root (for a network of its own). CONFIGURATION (default Release) names the build, which NO_BUILD=1 takes as it is.
[ "${ACTORS_NETWORK:-}" ] || exec env ACTORS_NETWORK=own unshare -n "tests/chaos/${0##*/}" "$@"
[[ $GUESTS =~ ^[1-9][0-9]*$ && $GUESTS -le 40 ]] || fail "GUESTS must be a number from 1 to 40"
source tests/chaos/silos.sh
root=$PWD work=${work:-$(mktemp -d)} guests=$(seq -f g%g "$GUESTS")
# The ports of LoadedNodeTests.
bin=$work/bin first_port=25010
disturbances=0

# Builds a project, and copies its program to a folder of $bin.
install_as() {
  local configuration=${CONFIGURATION:-Release}
  [ -n "${NO_BUILD:-}" ] || dotnet build "$root/$1" -c "$configuration" -v quiet --nologo > "$work/build.log" || { cat "$work/build.log"; exit 1; }
  mkdir -p "$bin"
  cp -r "$root/$1/bin/$configuration/net10.0" "$bin/$2"
}
ready() { curl -sf -m 5 -o /dev/null "$(at "$1")/health/ready"; }
# Starts the servers, and goes to the folder $work.
start_servers() {
  install_as src/Actors.Node actors-node
  cd "$work"
  echo "# data and logs in $work" >&2
  servers
}
# Starts the servers, and the application of the upgrade tests, which the name "web" makes a guest. Each guest answers HTTP (at GUEST).
start_applications() {
  local guest nodes
  install_as tests/Actors.Upgrade.Tests application
  start_servers
  nodes=$(for node in n1 n2 n3; do echo "$node=127.0.0.1:$(port $node)"; done | paste -sd,)
  for guest in $guests; do
    dotnet "$bin/application/Actors.Upgrade.Tests.dll" node web "$nodes" "" "$(at "$guest")" 0 0.3 false >> "$guest.log" 2>&1 &
    process[$guest]=$!
    await "$guest answers" application_answers "$guest"
  done
}
application_answers() { alive "$1" || fail "$1 has ended"; curl -sf -m 30 -o /dev/null "$(at "$1")/counter"; }

# A server that was declared dead while it was paused ends by itself.
is_back() { alive "$1" || { end "$1" KILL; server "$1"; }; ready "$1"; }
# Kills or pauses the next server, and waits until all servers are ready. Six calls do both to each. No guest may end.
disturb() {
  local node=n$((disturbances % 3 + 1)) silo
  if ((disturbances++ % 2)); then
    note "pause $node"
    kill -STOP "${process[$node]}"; sleep "$((1 + RANDOM % 20))"; kill -CONT "${process[$node]}"
  else
    note "kill $node"
    end "$node" KILL; sleep "$((RANDOM % 8))"
  fi
  sleep "$((1 + RANDOM % 5))"
  for silo in n1 n2 n3; do await "$silo is ready" is_back $silo; done
  for silo in $guests; do alive "$silo" || fail "$silo has ended"; done
}
# A run that was too short proves nothing.
was_disturbed() { [ $disturbances -ge 2 ] || fail "no server was paused: give the run more time"; }
