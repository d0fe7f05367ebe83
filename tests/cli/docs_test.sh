#!/usr/bin/env bash
# docs_test: every link, anchor, source path, command and flag in the docs exists, and so does every page that the program
# or its sources name. The version is the same everywhere, and the manual stays short.
# Only `--help` and `--version` are ever run.
# usage: tests/cli/docs_test.sh PROGRAM
set -euo pipefail
export LC_ALL=C
program=$(readlink -f "$1")
cd "$(dirname "$(readlink -f "$0")")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

matches() { grep "$@" || [ $? -eq 1 ]; }
prose() { awk '/^ *```/ {fenced = !fenced; next} !fenced' "$1"; }
code_spans() { prose "$1" | matches -oE '`[^`]+`' | tr -d '`'; }
code_lines() {
  awk '/^ *```/ {fenced = !fenced; next} fenced {if (sub(/\\$/, "")) printf "%s", $0; else print}' "$1" | sed -E 's/(^| )# .*//'
}

# As GitHub derives them: a repeated heading gets -1, -2 and so on.
anchors() {
  prose "$1" | awk 'sub(/^#+ /, "") {
    name = tolower($0); gsub(/[^a-z0-9 _-]/, "", name); gsub(/ /, "-", name)
    count = seen[name]++; print name (count ? "-" count : "")
  }'
}

check_links() { # PAGE
  local link file
  prose "$1" | matches -oE '\]\([^)]+' | cut -c3- | matches -vE '^[a-z]+:' | sort -u | while read -r link; do
    file=${1%/*}/${link%%#*}
    [[ $link != '#'* ]] || file=$1
    if [ ! -e "$file" ]; then
      echo "dead link: $link"
    elif [[ $link == *'#'* ]] && ! grep -qxF -- "${link#*#}" <<<"$(anchors "$file")"; then
      echo "dead anchor: $link"
    fi
  done
}

# A path with capitals, like tests/e2e/NAME_test.sh, is a placeholder.
check_paths() { # PAGE
  local path
  { code_spans "$1"; code_lines "$1"; } | tr ' ' '\n' |
    matches -xE '(\.ci|cmake|docs|harness|lab|packaging|probes|reports|scenarios|tests)/[a-z0-9_./*@-]+' | while read -r path; do
    compgen -G "$path" >/dev/null || echo "no such path: $path"
  done
}

# Both are keyed by the whole command: "ernstfall lab up".
declare -A flags_of subcommands_of
read_help() { # SUBCOMMAND...
  local command="ernstfall${*:+ $*}" help name
  help=$("$program" "$@" --help)
  sed -n '/^Example:/{n;s/.*/`&`/p}' <<<"$help" >>"$work/examples.md"
  flags_of[$command]=$(matches -oE '^ {1,8}(-[a-z], *)?--[^ ]+' <<<"$help" | matches -oE -- '--[a-z0-9-]+' | tr '\n' ' ')
  subcommands_of[$command]=$(sed -n '/^\(Subcommands\|Commands .*\):$/I,/^$/s/^  \([a-z][a-z-]*\).*/\1/p' <<<"$help")
  for name in ${subcommands_of[$command]}; do read_help "$@" "$name"; done
}

check_arguments() { # WORD...: what follows the program's name
  local command=ernstfall word previous=
  [ "${1:-}" != help ] || shift
  for word; do
    case $word in
      -- | '|' | '>' | '&&' | ';' | [\'\"]*) break ;; # the rest is for another program
      --*) [[ " ${flags_of[$command]} ${flags_of[ernstfall]}" == *" ${word%%=*} "* ]] || echo "no such flag: $command $word" ;;
      [a-z]*)
        if [ -n "${subcommands_of[$command]}" ] && [ "$previous" != --trace ]; then
          command+=" $word"
          [ -n "${flags_of[$command]:-}" ] || { echo "no such command: $command"; break; }
        fi ;;
    esac
    previous=$word
  done
}

# A table row that starts with a command documents that command's flags: "| `lab down` | ... `--purge` |".
table_commands() { # PAGE
  awk -F'`' '/^\| command \| purpose/ {table = 1} /^$/ {table = 0} table && NF > 1 {
    printf "%s", $2; for (i = 4; i < NF; i += 2) if ($i ~ /^--/) printf " %s", $i; print ""
  }' "$1"
}

check_commands() { # PAGE
  local words flag
  local foreign_flags=--no-install-recommends
  {
    { code_spans "$1"; code_lines "$1"; } | sed -nE 's#^ *(sudo |nice |[A-Z0-9_]+=[^ ]* )*(build/)?ernstfall ##p'
    code_spans "$1" | matches -E "^(${subcommands_of[ernstfall]//$'\n'/|}) "
    table_commands "$1"
  } | while read -ra words; do check_arguments "${words[@]}"; done
  code_spans "$1" | matches -oE '^--[a-z0-9-]+' | while read -r flag; do
    [[ " ${flags_of[*]} $foreign_flags " == *" $flag "* ]] || echo "no such flag: $flag"
  done
}

check_page() { check_links "$1"; check_paths "$1"; check_commands "$1"; }

check_named_pages() { # FILE_OR_FOLDER...
  local file page
  matches -raoHE 'docs/[a-z-]+/[a-z0-9-]+\.md' "$@" | sort -u | while IFS=: read -r file page; do
    [ -f "$page" ] || echo "$file: no such page: $page"
  done
}

check_every_command_is_listed() { # PAGE
  local command
  for command in "${!subcommands_of[@]}"; do
    [ -n "${subcommands_of[$command]}" ] || grep -q "\`${command#ernstfall }[ \`]" "$1" || echo "$1: lacks $command"
  done
}

# The program and the package both take their version from CMakeLists.txt.
check_version() { # VERSION
  [ "$("$program" --version)" = "ernstfall $1" ] || echo "--version: expected $1"
  [ "$(matches -m 1 '^## [0-9]' CHANGELOG.md)" = "## $1" ] || echo "CHANGELOG.md: the newest release is not $1"
  grep -qF "describes Ernstfall $1. Every ${1%%.*}.x" docs/reference/compatibility.md ||
    echo "docs/reference/compatibility.md: does not describe $1"
}

# The reports in docs/gap are the program's own, and no part of the manual.
check_length() { # MOST_WORDS
  local words
  words=$(find docs -name '*.md' ! -path 'docs/gap/*' -exec cat {} + | LC_ALL=C.UTF-8 wc -w)
  [ "$words" -le "$1" ] || echo "docs: $words words, but at most $1 are allowed; drop or merge a topic"
}

read_help

# The test must find one planted mistake of each kind, and nothing else.
cat >"$work/page.md" <<'END'
# A `good` title
[a](#a-good-title) [b](#gone) [c](gone.md) `harness/gone.cpp` `ernstfall lab gone` `heal --budget` `--gone` docs/how-to/gone.md
```
build/ernstfall lab ssh prod --lab x -- ls --color
sudo ernstfall run kill-prod --yes \
  --purge
```
| command | purpose |
| `lab up` | `--fresh`, `--yes` |
END
diff -u - <(check_page "$work/page.md"; check_named_pages "$work/page.md") <<END
dead anchor: #gone
dead link: gone.md
no such path: harness/gone.cpp
no such command: ernstfall lab gone
no such flag: ernstfall run --purge
no such flag: ernstfall heal --budget
no such flag: ernstfall lab up --yes
no such flag: --gone
$work/page.md: no such page: docs/how-to/gone.md
END
grep -q 'lacks ernstfall lab down' <<<"$(check_every_command_is_listed "$work/page.md")"
[ "$(check_version 0.0.0 | wc -l)" -eq 3 ]
[ -n "$(check_length 1000)" ]

{
  for page in ./*.md {tests,tests/sim,probes,harness/foundation/node_scripts}/README.md $(find docs -name '*.md'); do check_page "$page" | sed "s|^|$page: |"; done
  check_named_pages "$program" harness probes reports lab scenarios packaging quickstart
  grep -q 'lab power' "$work/examples.md" || echo "--help: its examples were not found"
  check_commands "$work/examples.md" | sed 's/^/--help: /'
  check_every_command_is_listed docs/reference/cli.md
  check_length 50500
  check_version "$(sed -nE 's/^project\(ernstfall VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)"
} | tee "$work/problems" >&2
[ ! -s "$work/problems" ]
