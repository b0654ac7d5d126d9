# shellcheck shell=bash
# What .ci/readme and .ci/guide share: the commands of a page's "console" blocks, and the comparison of their output.

# each_command PAGE: calls "check COMMAND OUTPUT" for each "$ command", with the lines below it, and "block LANGUAGE TEXT" for each other block.
each_command() {
  local _line _lines _language="" _command="" _text=""
  mapfile -t _lines < "$1"
  for _line in "${_lines[@]}"; do
    if [ -z "$_language" ]; then
      [[ $_line != '```'* ]] || { _language=${_line#'```'}; _language=${_language:-text} _text=""; }
    elif [[ $_language == console && ($_line == '$ '* || $_line == '```') ]]; then
      [ -z "$_command" ] || check "$_command" "${_text%$'\n'}"
      _command=${_line#'$ '} _text=""
      [ "$_line" != '```' ] || _language="" _command=""
    elif [ "$_line" = '```' ]; then
      block "$_language" "$_text"
      _language=""
    else
      _text+=$_line$'\n'
    fi
  done
}
block() { :; }

# matches ACTUAL EXPECTED: each … of EXPECTED stands for anything, and all other text for itself.
matches() {
  local pattern=${2//\\/\\\\}
  pattern=${pattern//\*/\\*}; pattern=${pattern//\?/\\?}; pattern=${pattern//\[/\\[}; pattern=${pattern//\(/\\(}
  pattern=${pattern//…/*}
  # shellcheck disable=SC2053
  [[ $1 == $pattern ]]
}
