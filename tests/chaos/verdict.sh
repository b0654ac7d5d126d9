# The verdict of all scripts beside this file: some work was confirmed, and all of that work is still there. Also the ways in which a
# script fails before its verdict. tests/chaos/verdict-test tests this file.
export LC_ALL=C
# A failure is reported even from a command whose output is discarded.
exec 8>&2
trap 'exit 1' INT TERM
set -E
trap '[ $BASHPID != $$ ] || fail "${BASH_SOURCE[0]:-$0}, line $LINENO: $BASH_COMMAND"' ERR

note() { printf '%4d s  %s\n' "$SECONDS" "$*"; }
# Ends the script with the last lines of its logs, also from a pipe, a substitution or a background job.
fail() {
  [ -z "${work:-}" ] || find "$work" -maxdepth 2 -name '[a-z]*.log' -exec tail -v -n 8 {} + || true
  note "FAILED: $*"
  [ $BASHPID = $$ ] || kill $$
  exit 1
} >&8
# Otherwise a condition takes a missing program for a "no".
command_not_found_handle() { work='' fail "the command $1 is missing"; }
# Waits until a command succeeds: PATIENCE seconds at most, by default three minutes, for slow machines.
await() {
  local what=$1 end=$((SECONDS + ${PATIENCE:-180})); shift
  until "$@"; do [ $SECONDS -lt $end ] || fail "timed out: $what"; sleep "${poll:-0.5}"; done
}
lines() { if [ -e "$1" ]; then wc -l < "$1"; else echo 0; fi; }
# Whether a command prints at least the number $1.
more() { [ "$("${@:2}")" -ge "$1" ]; }

# verdict WHAT CONFIRMED FOUND: how many were confirmed, and how many of these are there.
verdict() {
  [[ $2 =~ ^[1-9][0-9]*$ ]] || fail "no $1 were confirmed"
  [ "$3" = "$2" ] || fail "${3:-none} of $2 confirmed $1 were found"
  note "verdict: all $2 confirmed $1 were found" >&8
}
# verdict_of_lines WHAT CONFIRMED FOUND: two files, with a line for each item.
verdict_of_lines() {
  verdict "$1" "$(sort -u "$2" | grep -c .)" "$(comm -12 <(sort -u "$2") <(sort -u "$3") | grep -c .)"
}
# verdict_of_registers URL [CURL_OPTION...]: reads registers back from a node, up to the first one that cannot be read. The input has a
# line "VALUE KEY" for each confirmed register.
verdict_of_registers() {
  cat > "$work/registers.confirmed"
  sed "s#.* #url = $1/registers/#" "$work/registers.confirmed" |
    curl -sSf -m 60 --fail-early --retry 7 --retry-connrefused -w ' %{url}\n' -K - "${@:2}" |
    sed "s# $1/registers/# #" > "$work/registers.found" || true
  verdict_of_lines registers "$work"/registers.{confirmed,found}
}

# What curl writes about each PUT of a register, for verdict_of_puts.
put_format='%{http_code} %{time_total} %{url}\n'
# verdict_of_puts CALLS VALUE URL [CURL_OPTION...]: for a file of calls that have each proposed this value for a register of its own.
verdict_of_puts() {
  awk '{ calls[$1]++; if ($2 > max) max = $2 }
    END { printf "%d calls, slowest %.2f s\n", NR, max; for (code in calls) print calls[code], "ended with", code }' "$1"
  verdict_of_registers "${@:3}" < <(awk -v value="$2" '$1 ~ /^20[01]$/ { sub(/.*\/registers\//, ""); print value, $0 }' "$1")
}

# The confirmed proposals in a history of "client torture".
proposals() { grep -s '"op":"propose".*"output":".*}$' "$1" || true; }
# verdict_of_history NAME URL: for the answer NAME.json and the history NAME.jsonl of "client torture". A history without answers is
# linearizable too. Of a long history, 50,000 drawn proposals are read back.
verdict_of_history() {
  [ "$(jq .linearizable "$1.json")" = true ] || fail "the history $1.jsonl is not linearizable, or its callers have failed"
  verdict_of_registers "$2" < <(proposals "$1.jsonl" | shuf -n 50000 | jq -r '"\(.output) \(.key)"' | sort -u)
}
