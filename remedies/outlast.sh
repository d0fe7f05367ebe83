# shellcheck shell=sh
# For a script that has to finish although its terminal or its SSH connection is gone.

# Output passes a relay that goes on reading, so no command fails because it cannot print.
outlast_terminal() { # sets scratch, a folder that lasts as long as the script
  scratch=$(mktemp -d) || exit
  mkfifo "$scratch/output" || exit
  trap '' HUP
  (
    trap '' INT TERM
    cat 2>/dev/null || cat >/dev/null
  ) <"$scratch/output" &
  relay=$!
  exec >"$scratch/output" 2>&1
  trap 'rm -r "$scratch"; exec >&- 2>&-; wait $relay' EXIT
}
