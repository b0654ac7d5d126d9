# The first process of the lab: steps.sh SCENARIO [STEP... | -]. Each step is a function of the scenario's file, and ends at its first failure.
here=/repository/tests/lab scenario=$1 hub=10.0.0.100
export PATH=$PATH:/lab/tools/bin DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0
source $here/isolation.sh
shift

say() { echo "$(date +%T) $*"; }
fail() { say "not true: $*"; exit 1; }
# check CLAIM COMMAND...
check() { if "${@:2}"; then say "  $1"; else fail "$1"; fi; }
# await CLAIM COMMAND...: repeats the command until it succeeds.
await() {
  local deadline=$((SECONDS + ${PATIENCE:-240}))
  until "${@:2}" &> /run/attempt; do
    [ $SECONDS -lt $deadline ] || { tail /run/attempt; fail "$1"; }
    { say "not yet: $1"; tail /run/attempt; } >> /state/attempts.log
    sleep 2
  done
  say "  $1"
}
not() { ! "$@"; }
# prints PATTERN COMMAND...
prints() { local output; output=$("${@:2}" 2>&1) || true; grep -qE -- "$1" <<< "$output" || { echo "$output"; return 1; }; }
# refuses PATTERN COMMAND...: the command fails, and says why.
refuses() { local output; ! output=$("${@:2}" 2>&1) && prints "$1" echo "$output"; }
# daemon NAME COMMAND...
daemon() { "${@:2}" &>> "/state/$1.log" < /dev/null & echo $! > "/run/$1.pid"; }

# manual TEXT [PAGE]: the first block of commands that has this text. If there is none, a command that fails.
manual() {
  awk -v text="$1" 'BEGIN { RS = "```" } sub(/^sh\n/, "") && index($0, text) { found = $0; exit } END { print found ? found : "false" }' \
    "/repository/docs/${2:-deployment}.md"
}

# Gives machine N the network namespace mN, and the address 10.0.0.N.
connect() {
  ip netns add "m$1"
  ip link add "m$1" up master switch type veth peer eth0 netns "m$1"
  printf '%s\n' "link set lo up" "link set eth0 up" "address add 10.0.0.$1/24 dev eth0" | ip -n "m$1" -batch -
}

# An S3 server with one bucket, and rclone.conf with a key that cannot create buckets.
object_store() {
  local ENDPOINT=http://$hub:8333 KEY=shop SECRET=lab PASSWORD=lab
  jq -n '{ identities: [{ name: "shop", credentials: [{ accessKey: "shop", secretKey: "lab" }], actions: ["Read", "List", "Write"] }] }' > s3.json
  [ "${IPV6:-0}" = 0 ] || ENDPOINT="http://[$gateway]:8333"
  mkdir -p s3
  daemon s3 weed server -dir s3 -ip $hub -ip.bind 0.0.0.0 -master.telemetry=false -master.volumeSizeLimitMB 64 -volume.max 32 -s3 -s3.config s3.json
  await "the object store answers" curl -s "$ENDPOINT"
  weed shell -master $hub:9333 <<< "s3.bucket.create -name shop-backups" &>> s3.log || true
  eval "$(manual 'config create' offsite)" > /dev/null
}

# The writer sends to the URL in this file, and rests while the file is empty.
write_to() { echo "$1" > /state/target; }
writer() { python3 $here/writer.py "$@"; }
serves() { await "writes succeed" writer probe; }
no_write_failed() { check "no write has failed in this step" writer tally "$began"; }
nothing_lost() { serves; check "no confirmed write is lost" writer verify "$@"; }

load() { source "$here/$scenario.sh"; }
step() {
  say "== $1"
  began=$EPOCHSECONDS
  (set -eu; load; eval "$1") < /dev/null
  if [ $? = 0 ]; then say "passed: $1"; else say "FAILED: $1"; failed=1; fi
}

hostname operator
printf '%s\n' "link set lo up" "link add switch up address 02:00:00:00:00:01 type bridge" "address add $hub/24 dev switch" | ip -batch - ||
  skip "the host denies a bridge."
ln -sf /lab/programs/tool/Actors.Tool /usr/bin/actors
touch target writes
daemon writer writer write
failed=0
load
step boot
if [ "${1:-}" = - ]; then
  while read -r line; do step "$line"; done
else
  [ $# != 0 ] || set -- "${steps[@]}"
  for each; do [ $failed = 1 ] || step "$each"; done
fi
[ $failed = 1 ] || say "OK: $scenario"
exit $failed
