#!/usr/bin/env bash
# manual_test: types the manual's commands on the lab of the second tutorial, and holds their output against the samples.
# usage: manual_test PROGRAM [--lab NAME] [--write]
# A line "<!-- lab sample: 12 lines, exit 1 -->" stands between a block of commands and the first lines of their output.
# --write renews those samples, and needs chromium for the picture of the limits.
set -uo pipefail
. "$(dirname "${BASH_SOURCE[0]}")/lab_functions.sh"
. "$top/tests/cli/pictures.sh"
topology=$top/lab/topologies/practice.yaml
write=${1:-}
bring_lab_up
mkdir "$work/home"
cd "$work/home" || exit

type_in() { # COMMANDS
  local commands=${1//\~\/.cache\/ernstfall\/labs\/practice/$files}
  PATH=$(dirname "$program"):$PATH "$program" lab exec --lab "$lab" -- bash -ec "${commands//--lab practice/--lab $lab}" </dev/null 2>"$work/log" |
    sed -E "s|$work/home/||; s|runs/[0-9T]+Z-[a-z-]+/report|runs/latest/report|"
}

# Figures, units and the order of rows change from run to run, but the words do not. Only a slow machine gets a time_scale
# or a longer timeout.
words() { grep -vE 'time_scale|service.timeout' | grep -owE '[A-Za-z]{4,}' | sort -u; }
is_fresh() { ! comm -23 <(words <<<"$1") <(words <"$work/said") | grep . >&3; }

# The manual cuts the power of a lab that has only just booted.
need_no_settling() {
  [ ! -e home.yaml ] || grep -q '^guards:' home.yaml ||
    echo 'guards: {settle_before_cut: 0s}' >>home.yaml
}

read_block() { # up to its end, into $block
  block=
  while IFS= read -r line && [ "$line" != '```' ]; do block+=$line$'\n'; done
}

follow() { # PAGE: prints it with fresh samples
  local line block='' lines code command
  while IFS= read -r line; do
    printf '%s\n' "$line"
    if [[ $line == '```'* ]]; then
      read_block
      printf '%s```\n' "$block"
    elif [[ $line =~ ^'<!-- lab sample: '([0-9]+)' lines, exit '([0-9]+)' -->'$ ]]; then
      lines=${BASH_REMATCH[1]} code=${BASH_REMATCH[2]} command=$(grep -m 1 ^ernstfall <<<"$block")
      type_in "$block" >"$work/said"
      check "$command ends with $code" test $? = "$code" || tail -n 40 "$work/log" "$work/said" >&3
      need_no_settling
      read -r line && read_block
      [ -n "$write" ] || check "and prints what ${1##*/} shows" is_fresh "$block"
      printf '```\n%s\n' "$(head -n "$lines" "$work/said")"
      [ "$(wc -l <"$work/said")" -le "$lines" ] || echo ...
      echo '```'
    fi
  done <"$1"
}

for page in "$top"/docs/tutorial/02-*.md "$top"/docs/how-to/*.md; do
  follow "$page" >"$work/page"
  [ -z "$write" ] || cat "$work/page" >"$page"
done
is_stale() { ! is_fresh "$1" 3>/dev/null; }
check "a planted stale sample is seen" is_stale "takeover"
[ -z "$write" ] || take_picture "$work/home/runs/limits-home.html" limits 900
finish
