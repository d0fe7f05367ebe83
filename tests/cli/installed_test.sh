#!/usr/bin/env bash
# installed_test: installs below a prefix, as anybody may, and uses what is there: files are found, links between pages lead
# somewhere, and commands that are printed can be pasted.
# usage: tests/cli/installed_test.sh BUILD_FOLDER
set -euo pipefail
build=$(readlink -f "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export XDG_CACHE_HOME=$work/cache
wrong() { echo "$*" >&2; exit 1; }

# A relative path, with a blank in it.
(cd "$work" && cmake --install "$build" --prefix "my tools") >"$work/install.log" || { cat "$work/install.log"; wrong "it cannot be installed"; }
prefix="$work/my tools"
program="$prefix/bin/ernstfall"
grep -qF "ExecStart=\"$program\" night" "$prefix/lib/systemd/system/ernstfall-night@.service" || wrong "the unit does not name the program"
scenarios=$(cd "$work" && "$program" list scenarios)
grep -qF "$prefix/share/ernstfall/scenarios/kill-prod.yaml" <<<"$scenarios" || wrong "its scenarios are not found"
bash -c '. "$1" && complete -p ernstfall' sh "$prefix/share/bash-completion/completions/ernstfall" >/dev/null || wrong "bash cannot complete it"
if command -v help2man >/dev/null; then
  pages=$(cd "$prefix/share/man/man1" && ls)
  while read -r command _; do
    grep -qx "ernstfall-$command.1.gz" <<<"$pages" || wrong "there is no manual page of $command"
  done < <("$program" --help | sed -n '/^\(Subcommands\|Commands .*\):$/I,/^$/s/^  \([a-z]\)/\1/p')
  zgrep -q '^ernstfall-lab-up ' "$prefix/share/man/man1/ernstfall-lab-up.1.gz" || wrong "lab up has no manual page under its own name"
  ! zgrep -q "$build" "$prefix"/share/man/man1/* || wrong "a manual page names this machine's folders"
fi

# Links of the pages that lead nowhere; those to other sites are not tried.
dead_links() { # FOLDER
  find "$1" -name '*.md' | while read -r page; do
    grep -oE '\]\([^)#]+' "$page" | cut -c3- | grep -v '^https*:' | while read -r target; do
      case $target in /*) ;; *) target=$(dirname "$page")/$target ;; esac
      [ -e "$target" ] || echo "${page#"$1/"}: $target"
    done || true
  done
}
docs=$prefix/share/doc/ernstfall
[ -s "$docs/reference/cluster-file.md" ] || wrong "the pages were not installed"
dead=$(dead_links "$docs")
[ -z "$dead" ] || wrong "links that lead nowhere: $dead"
mv "$docs/reference/checks.md" "$work/"
[ -n "$(dead_links "$docs")" ] || wrong "this test does not see a missing page"

# What is printed after "first:" is a command here, whatever the folder and the way to call it.
first() { # PROGRAM: in the current folder
  { "$1" lab ssh prod --lab "not there" 2>&1 || true; } | sed -n 's/.*; first: //p'
}
can_be_pasted() {
  [[ $1 == *" lab up --lab 'not there'" ]] && eval "${1% up --lab *} --help" >/dev/null
}
cd "$work"
for typed in "$program" "my tools/bin/ernstfall" ernstfall; do
  command=$(PATH=$prefix/bin:$PATH first "$typed")
  (PATH=$prefix/bin:$PATH; can_be_pasted "$command") || wrong "typed as $typed, this is printed: $command"
done
ln -s "$build/ernstfall" ./other
[ "$(first ./other)" = "./other lab up --lab 'not there'" ] || wrong "from a build folder this is printed: $(first ./other)"
! can_be_pasted "no-such-program lab up --lab 'not there'" 2>/dev/null || wrong "this test takes anything for a command"
