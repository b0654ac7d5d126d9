# A follower that writes into the folder "backups", and a node to restore into; sourced after silos.sh.
follow() { dotnet "$bin/actors-tool/Actors.Tool.dll" backup backups --follow --every 5s --connect-timeout 10 >> follower.log 2>&1 & process[follower]=$!; }
has_cut() { alive follower || fail "the follower has ended"; [ "$(find backups -name 'increment-*[0-9]' -newer mark 2> /dev/null | wc -l)" -ge 2 ]; }
# The first file after now may be of an earlier cut.
cuts() { touch mark; await "the follower cuts" has_cut; }
# Starts n1 as a new cluster of one node: further settings, and its command.
alone() { rm -rf data/n1; launch n1 Orleans:Clustering:Acceptors=1 env -u Orleans:Clustering:Nodes:n2 -u Orleans:Clustering:Nodes:n3 "$@"; }
# The same, until it waits for a backup.
empty() { mv --backup=numbered n1.log n1.before; alone Orleans:Clustering:Restore=true "$@"; await "n1 waits for a backup" grep -qs 'waits for a backup' n1.log; }
tool() { actors "$@" --connect-timeout 30 >> tool.log; }
