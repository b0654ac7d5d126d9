# A follower that writes into the folder "backups", and a node to restore into; sourced after silos.sh, with mounts of its own.
follow() { dotnet "$bin/actors-tool/Actors.Tool.dll" backup backups --follow --every 5s --connect-timeout 10 "$@" >> follower.log 2>&1 & process[follower]=$!; }
has_cut() { alive follower || fail "the follower has ended"; [ "$(find backups -name 'increment-*[0-9]' -newer mark 2> /dev/null | wc -l)" -ge 2 ]; }
# The first file after now may be of an earlier cut.
cuts() { touch mark; await "the follower cuts" has_cut; }
# Starts n1 as a new cluster of one node: further settings, and its command.
alone() { rm -rf data/n1; again "$@"; }
# The same with its disk.
again() { launch n1 Orleans:Clustering:Acceptors=1 env -u Orleans:Clustering:Nodes:n2 -u Orleans:Clustering:Nodes:n3 "$@"; }
# The same, until it waits for a backup.
empty() { mv --backup=numbered n1.log n1.before; alone Orleans:Clustering:Restore=true "$@"; await "n1 waits for a backup" grep -qs 'waits for a backup' n1.log; }
tool() { actors "$@" --connect-timeout 30 >> tool.log; }
# Demands that a command is refused with a text.
refused() {
  local said
  ! said=$(actors "${@:2}" --json) && [[ $said = *"$1"* ]] || fail "'actors ${*:2}' does not say '$1': $said"
}
lists() { [[ $(actors status --json || true) = *"\"name\":\"$1\""* ]]; }
# A status lacks the timeline until the node has read it once.
timeline() { await "the status has the timeline" known_timeline; }
known_timeline() { local status; status=$(actors status --json) && jq -er '.timeline // empty' <<< "$status"; }
# Waits until the follower says something after line $1 of its log.
says() { await "the follower says '$2'" awk -v from="$1" -v text="$2" 'NR > from && index($0, text) { found = 1 } END { exit !found }' follower.log; }
small_volume() { mkdir backups; mount -t tmpfs -o "size=$1" none backups; }

# The settings that give a process a drawn, wrong time of day.
wrong_clock() { echo "LD_PRELOAD=$(find /usr/lib -name libfaketimeMT.so.1) FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 FAKETIME=$(shuf -n 1 -e -- +2h -2h +365d)"; }
# Whether a chain other than that of file $1 has finished its full backup since the damage.
has_new_chain() { [ "$(find backups -name full -newer undamaged -not -path "${1%/*}/*")" ]; }
# Flips a bit of the last increment. Once the follower has noticed, and has a new chain, the file is put back.
damage() {
  local file middle from
  file=$(ls -t backups/chain-*/increment-*[0-9] | sed -n 1p) from=$(lines follower.log)
  middle=$(($(stat -c %s "$file") / 2))
  cp "$file" undamaged
  printf "\\$(printf %o $(($(od -An -tu1 -j $middle -N 1 "$file") ^ 1)))" | dd of="$file" bs=1 seek=$middle conv=notrunc status=none
  says "$from" "Lost: "
  await "the status names the damage" lists backup-damaged
  # The increments of a new chain begin before its full backup ends, and cannot be restored until then.
  await "the follower has a new chain" has_new_chain "$file"
  cuts
  tool usage --backup backups || fail "the latest moment needs the damaged file"
  cp undamaged "$file"
  note "a new chain has followed the damaged $file"
}
# Fills the volume, until the follower has said each of the texts.
full() {
  local text from
  from=$(lines follower.log)
  cat /dev/zero > backups/filler 2> /dev/null || true
  for text in "No space left" "$@"; do says "$from" "$text"; done
  rm backups/filler
  cuts
  note "the backups go on after a full volume"
}
# n1 is a drill, whose follower must leave the directory alone.
drill_is_kept_out() {
  local from
  from=$(lines follower.log)
  lists drill || fail "the status does not name the drill"
  touch mark
  follow
  says "$from" "is a restore drill"
  end follower TERM
  [ -z "$(find backups/chain-* -newer mark)" ] || fail "a drill has continued the backups"
}
