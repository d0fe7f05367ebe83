# lab_functions: what the scripts that try faults on the lab have in common. Sourced without arguments, it takes these of
# the script's: PROGRAM [--lab NAME] [--topology FILE] [--faults FILE] [--output FOLDER]; what is left over is
# the script's own.
program=$(readlink -f "$1")
shift
unset ERNSTFALL_CLUSTER
lab=$(basename "$0" _test.sh | tr _ -)-$$
keep_lab= topology= output=
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
faults_file=$top/tests/e2e/faults.tsv
while true; do
  case ${1:-} in
    --lab) lab=$2 keep_lab=yes ;;
    --topology) topology=$2 ;;
    --faults) faults_file=$2 ;;
    --output) mkdir -p "$2" && output=$(readlink -f "$2") ;;
    *) break ;;
  esac
  shift 2
done
work=$(mktemp -d "${TMPDIR:-/tmp}/ernstfall-e2e.XXXXXX")
passed=0
exec 3>&1 # what is said while a command's output goes into a file

say() { printf '%s %s\n' "$(date -u +%T)" "$*" >&3; }
bad() { say "FAILED: $*"; printf 'FAILED: %s\n' "$*" >>"$work/failures"; }
command_not_found_handle() { bad "$1: command not found"; return 127; } # such as a misspelt case
good() { passed=$((passed + 1)); say "ok: $*"; }
check() { # TEXT COMMAND...
  local text=$1
  shift
  if "$@"; then good "$text"; else bad "$text"; return 1; fi
}
# What a script has to end besides its lab. A trap of its own would lose the exit status.
at_exit() { :; }
cleanup() {
  local status=$?
  [ ! -s "$work/failures" ] || status=1
  at_exit || true
  [ $status -eq 0 ] || [ $status -eq 77 ] || "$top/tests/e2e/ended_machines" "$program" "$lab" >&3 || true
  # The kept connections end with the lab; with a lab that stays, by themselves.
  [ -n "$keep_lab" ] || "$program" lab down --lab "$lab" --purge >/dev/null 2>&1 || true
  if [ $status -eq 0 ] || [ $status -eq 77 ]; then rm -rf "$work"; else say "FAILED: its run folders and logs are in $work"; fi
  exit $status
}
trap cleanup EXIT
# Otherwise the status of the last command would count, and a test that ran out of time would lose its logs.
trap 'exit 143' HUP INT TERM
# An interrupted ctest closes our output, and the next message would end this script before its lab is taken down.
trap : PIPE
# This script's labs come before those of others. Only root may do that.
first_on_the_processors() { renice -n -5 -p $$ >/dev/null 2>&1 || true; }
# One connection per node, kept: a new one costs an emulated machine seconds. 0 and 1 are the command's answer, 2 is none
# within $look_max seconds.
on_node() { # NODE SHELL-TEXT
  local address status=0
  address=$(awk -v node="$1" '$1 == node {print $2}' "$work/addresses")
  timeout "${look_max:-60}" "$program" lab exec --lab "$lab" -- ssh -i "$files/id" -o IdentitiesOnly=yes -o "UserKnownHostsFile=$files/known_hosts" \
    -o ConnectTimeout=10 -o ServerAliveInterval=5 -o ControlMaster=auto -o ControlPersist=300 -o "ControlPath=$work/%h" \
    "root@$address" "sh -c $(printf '%q' "if ($2"$'\n'") >/dev/null 2>&1; then exit 0; else exit 1; fi")" </dev/null >>"$work/node.log" 2>&1 || status=$?
  [ $status -le 1 ] || { echo "$1: status $status" >>"$work/node.log"; return 2; }
  return $status
}
plant() { # NODE SHELL-TEXT; on_node drops what is printed, so errors go round it
  on_node "$1" "exec 2>/run/planted-errors; $2" ||
    bad "could not be done on $1: $2: $("$program" lab ssh "$1" --lab "$lab" -- cat /run/planted-errors 2>&1 </dev/null)"
}
eventually() { # SECONDS COMMAND...
  local deadline=$((SECONDS + $1))
  shift
  until "$@"; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep 1
  done
}
json_has() { # FILE EXPRESSION [WHAT]: what it has instead is shown, or only WHAT of it
  [ -s "$1" ] || return 1 # jq 1.6 finds every expression true of an empty file
  jq -e "$2" "$1" >/dev/null || { jq "${3:-.}" "$1" >&3; return 1; }
}
# With 0 or 1, the codes of a result; its output is shown otherwise. No earlier run's result can be taken for this one's.
ends_with_a_result() { # RUNS LOG COMMAND...
  local runs=$1 log=$2 status=0
  shift 2
  rm -f "$runs/latest"
  "$@" >"$log" 2>&1 || status=$?
  [ $status -gt 1 ] || return 0
  # The reason stands above the report's end, and so goes into the one line that CI is sure to show.
  say "FAILED: exit $status: $(jq -r '.aborted // .why' "$runs/latest/result.json" 2>&1)"
  tail -n 60 "$log" >&3
  return 1
}
not_seen() { on_node "$@"; [ $? -eq 1 ]; }

why() { jq -r '[.aborted, .residue[], .faults[].problem] | map(select(. != "")) | unique | join("; ")' "$work/inject.json" 2>/dev/null || tail -n 1 "$work/inject.log"; }

bring_lab_up() {
  say "bringing the lab up"
  "$program" lab up --lab "$lab" ${topology:+--topology "$topology"} >"$work/up.log" 2>&1 || { cat "$work/up.log"; exit 1; }
  files=${XDG_CACHE_HOME:-$HOME/.cache}/ernstfall/labs/$lab
  "$program" lab status --lab "$lab" --json | jq -r '.nodes[] | "\(.name) \(.address)"' >"$work/addresses"
}

need_kubernetes() {
  [ -e "${ERNSTFALL_K3S:-}" ] || command -v micromamba mamba conda >/dev/null ||
    { say "skipped: neither micromamba nor mamba nor conda is here to fetch Kubernetes"; exit 77; }
}

finish() {
  [ ! -s "$work/failures" ] || { say "what failed, once more:"; cat "$work/failures" >&3; return 1; }
  say "$passed passed"
  [ $passed -gt 0 ] # a test that checked nothing has not passed
}
