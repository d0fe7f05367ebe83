#!/bin/sh
# folders: which of the paths in its arguments this node lacks. One that this user may not look at is not among them.
. ../../foundation/node_scripts/sections.sh

echo '== missing'
for path in "$@"; do
  [ -e "$path" ] || case $(answers_up_to 2 ls -dL "$path" 2>&1) in *'No such file'*) printf '%s\n' "$path" ;; esac
done
whole
