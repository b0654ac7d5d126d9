# Starts the sample Bank as three processes, in a network and a folder of their own; sourced after bank.sh. BANK names the folder of another build.
ip link set lo up
work=$(mktemp -d)
program=${BANK:-$PWD/samples/Bank/bin/Release/net10.0}/Bank.dll
[ "${BANK:-}" ] || dotnet build samples/Bank -c Release -v quiet --nologo > "$work/build.log" || { cat "$work/build.log"; exit 1; }
cd "$work"
declare -A process=()
trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null || true' EXIT

start() { dotnet "$program" "$1" >> "$1.log" 2>&1 & process[$1]=$!; }
at() { echo "http://127.0.0.1:$((5130 + ${1#n}))"; }

for node in n1 n2 n3; do start $node; done
for node in n1 n2 n3; do await "$node starts" ready $node; done
