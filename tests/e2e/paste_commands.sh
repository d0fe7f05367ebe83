# shellcheck shell=bash disable=SC2154 # lab_functions.sh sets the variables
# paste_commands: types what Ernstfall has printed, as its reader would.

# Each block goes to its node as it stands. They end at the next heading, or at the line END.
paste_commands() { # FILE TITLE [END]
  local block
  rm -f "$work"/block-*
  awk -v title="$2" -v end="${3:-^[^ ]}" -v to="$work/block" '
    $0 ~ end && blocks {exit}
    $0 ~ title {found = 1}
    found && /^  (on|auf) [a-z]+:$/ {file = sprintf("%s-%02d-%s", to, ++blocks, $2); next}
    blocks && /^    / {print >file}' "$1"
  for block in "$work"/block-*; do
    plant "$(basename "${block##*-}" :)" "$(cat "$block")"
  done
}
