# shellcheck shell=bash
# What the scripts of a release share. It answers --help with the script's first comment, and makes the temporary folder $work.
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

help() { sed -n '2,/^[^#]/s/^# \?//p' "$0"; }
usage() { help >&2; exit 2; }
fail() { echo "$*" >&2; exit 1; }
for argument; do
  case $argument in
    -h | --help) help; exit ;;
    -* | "") usage ;;
  esac
done

require() {
  local program
  for program; do command -v "$program" > /dev/null || fail "This script needs the program $program. Install it, and run the script again."; done
}
# Before a long build, whose result would be lost.
make_empty() {
  mkdir -p "$1" && [ -w "$1" ] || fail "Cannot write to the folder $1."
  [ -z "$(ls -A "$1")" ] || fail "$1 is not empty. Name a new or empty folder."
}

# The version of the packages in a folder, or of one package: version_in FOLDER [ID]
version_in() {
  local id=${2:-Actors.Server}
  local files=("$1/$id".[0-9]*.nupkg)
  [[ ${#files[@]} -eq 1 && -e ${files[0]} ]] || fail "$1 must have exactly one version of $id."
  basename "${files[0]##*/"$id".}" .nupkg
}

# Servers on loopback are reached without TLS.
is_loopback() { [[ ${1#http://} =~ ^(localhost|127\.0\.0\.1)(:[0-9]+)?(/|$) ]]; }
tls_verify() { if is_loopback "$1"; then echo false; else echo true; fi; }

work=$(mktemp -d)
trap '{ jobs -p | xargs -r kill -KILL || true; wait; } 2> /dev/null; rm -rf "$work"' EXIT
