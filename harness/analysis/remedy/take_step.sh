# shellcheck shell=sh disable=SC2154 # step_script.cpp sets the variables
# What every step.sh does: it runs the nodes' scripts, proves the result, and otherwise rolls back.
# It ends with 1 if the cluster is as it was, and with 3 if the cluster needs attention.

. ../../../remedies/outlast.sh

needs_no_stop=10 # the exit code of `prepare` for a part that can change while the service runs
began_s=$(date +%s)
stopped_s='' interrupted='' must_stop='' begun='' failure=''

tell() {
  passed_s=$(($(date +%s) - began_s))
  printf '[%d:%02d] %s\n' $((passed_s / 60)) $((passed_s % 60)) "$1"
}
give_up() { # EXIT-CODE ADVICE
  printf '%s\n' '' "FAILED: $failure" "$2"
  exit "$1"
}
show_life() { # WHAT: every 15 s, as long as this script runs
  ticks=0
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    ticks=$((ticks + 1))
    [ $((ticks % 15)) = 0 ] || continue
    down=${stopped_s:+; the service has been down for $(($(date +%s) - stopped_s)) s}
    tell "$1 is still running$down"
  done
}

# Ctrl-C lets the command finish, because half of it would be harder to take back.
watched() { # WHAT COMMAND...: sets failure, with the command's last line
  what=$1
  shift
  tell "$what"
  show_life "$what" &
  life=$!
  (
    trap '' INT TERM
    { "$@" 2>&1; echo $? >"$scratch/status"; } | tee "$scratch/said"
  )
  { kill -KILL $life && wait $life; } 2>/dev/null
  read -r status <"$scratch/status"
  [ "$status" = 0 ] || failure="$what: $(tail -n 1 "$scratch/said")"
  return "$status"
}

# The node gets the script as a file, so that it can finish alone and keep a copy.
send_and_run() { # NODE FILE ARGUMENT...
  target=$1 copy=/run/ernstfall-steps/$remedy/$2
  on "$target" install -D -m 600 /dev/stdin "$copy" <"$here/$2" || return
  shift 2
  on "$target" sh "$copy" "$@" </dev/null
}
run() { watched "$3 of $2 on $1" send_and_run "$@"; } # NODE FILE ACTION

# A key travels through a variable and the shell's own printf, so no process list shows it.
copy_key() { # PATH FROM TO
  key=$(on "$2" cat "$1" </dev/null) || return
  printf '%s\n' "$key" | on "$3" install -D -m 600 /dev/stdin "$1"
}

try_as_user() { # before|after|back
  [ "$option" != --unproven ] || return 0
  watched "trying the service as a user" prove "$1" "$scratch/before.json"
}

stop_service() {
  [ -n "$must_stop" ] || return 0
  stopped_s=${stopped_s:-$(date +%s)}
  tell "stopping the service: users are cut off from now on"
  run "$pause_node" "$pause_file" apply
}
start_service() {
  [ -n "$stopped_s" ] || return 0
  run "$pause_node" "$pause_file" undo || return
  tell "the service has been started after $(($(date +%s) - stopped_s)) s"
  stopped_s=
}

may_go_on() {
  [ -z "$interrupted" ] || failure="the change was interrupted"
  [ -z "$failure" ]
}

prepare_part() {
  may_go_on || return
  run "$1" "$2" prepare tell-if-live
  if [ $? = $needs_no_stop ]; then failure=''; else must_stop=$pause_file; fi
}
install_part() { may_go_on && [ "$3" = yes ] && run "$1" "$2" install; }
note_part() { begun="$1/$2 $begun"; }
apply_part() {
  part_node=$1 part_file=$2
  shift 3
  while [ $# -gt 0 ] && may_go_on; do
    watched "copying ${1##*/} from $2 to $part_node" copy_key "$1" "$2" "$part_node"
    shift 2
  done
  may_go_on || return
  note_part "$part_node" "$part_file"
  run "$part_node" "$part_file" apply
}

# A node that fails must not keep the others from rolling back, nor the service from starting.
roll_back() {
  cause=$failure failure=''
  tell "rolling back, because of: $cause"
  # The step itself may be why the service cannot be stopped.
  [ -z "$begun" ] || stop_service
  for part in $begun; do run "${part%/*}" "${part#*/}" revert; done
  start_service
  try_as_user back
  trouble=$failure failure=$cause
  [ -n "$trouble" ] || give_up 1 "The change has been rolled back."
  give_up 3 "THE ROLLBACK FAILED TOO: $trouble
Fix that. Then remove the change with: sh $0 undo"
}

apply() {
  each_part prepare_part
  [ -z "$must_stop" ] || { may_go_on && run "$pause_node" "$pause_file" prepare; }
  may_go_on || give_up 1 "Nothing was changed."
  try_as_user before ||
    give_up 1 "Nothing was changed. To apply the change without a proof: sh $0 apply --unproven"
  [ -z "$must_stop" ] || each_part install_part
  may_go_on || give_up 1 "Nothing was changed, except for the packages that were installed."
  [ "$restarts_pod" = false ] || tell "a pod may restart, and users are cut off meanwhile"
  stop_service
  each_part apply_part
  may_go_on && start_service && may_go_on && try_as_user after || roll_back
  tell "the change is applied${option:+, without a proof}"
}

# Here a refusal ends the rest, because the parts before it may be what users depend on.
undo() {
  must_stop=$pause_file
  each_part note_part
  stop_service
  for part in $begun; do may_go_on && run "${part%/*}" "${part#*/}" undo; done
  start_service
  [ -z "$failure" ] || give_up 3 "Fix that, then run again: sh $0 undo"
  try_as_user back || give_up 3 "The change is rolled back, but users are not served."
  tell "the change is rolled back"
}

check_part() {
  printf '%s: ' "$2"
  on "$1" sh -s check <"$here/$2" || failure=yes
}

option=${2:-}
case "${1:-} $option" in
  'check ')
    each_part check_part
    [ -z "$failure" ]
    ;;
  'apply ' | 'undo ' | 'apply --unproven' | 'undo --unproven')
    outlast_terminal
    trap 'interrupted=yes' INT TERM
    "$1"
    ;;
  *)
    echo "usage: sh $0 apply|undo [--unproven], or: sh $0 check" >&2
    exit 64
    ;;
esac
