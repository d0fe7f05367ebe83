# shellcheck shell=sh
# What a node's script can be asked to do. step.sh calls these actions in order.

needs_no_stop=10 # see take_step.sh

is_renewal() { [ -n "${renews:-}" ]; }
has_own_file() { grep -qsxF "part=$part" "$0"; }
if_defined() { # FUNCTION OTHERWISE
  if [ "$(command -v "$1")" = "$1" ]; then "$1"; else "$2"; fi
}
short_name() { echo "${1%%.*}" | tr '[:upper:]' '[:lower:]'; } # HOST
is_pause() { [ "$part" = pause-service.sh ]; }

# What the owner has set up in the same way is left alone.
needs_nothing() {
  [ ! -e "$kept/unfinished" ] && in_place 2>/dev/null && { ! is_renewal || has_current_record; }
}

may_apply() {
  [ -z "$packages" ] || command -v apt-get >/dev/null ||
    does_not_fit "this step installs Debian packages, and there is no apt-get"
  ! if_defined needs_rollback false ||
    die "an earlier version of this step is in place; roll it back first"
  if_defined can_apply true
}

tell_state() {
  said=$(in_place 2>&1) && state='in place' || state='not in place'
  # A misspelled variable is a mistake in the script, not a step that is missing.
  case $said in *"parameter not set"* | *"unbound variable"*) die "$said" ;; esac
  if [ -e "$kept/unfinished" ]; then
    state='unfinished: not in place'
  elif [ "$state" != 'in place' ] && if_defined needs_rollback false; then
    state='roll back first: outdated: not in place'
  elif is_renewal && [ "$state" = 'in place' ] && has_current_record; then
    state='taken: in place'
  elif is_renewal || { [ -e "$kept/version" ] && ! has_current_record; }; then
    state='outdated: not in place'
  fi
  echo "$state"
  case $state in *'not in place') return 1 ;; esac
}

prepare_part() { # [tell-if-live]
  rm -rf "$attempt"
  if ! needs_nothing; then
    may_apply
    download_packages
    if_defined changes_live false || return 0
  fi
  [ "${1:-}" != tell-if-live ] || exit $needs_no_stop
}

begin_attempt() { # renewal|first|record
  ! is_pause || return 0
  rm -rf "$attempt"
  mkdir -p "$attempt"
  chmod 700 "$attempt"
  echo "$1" >"$attempt/kind"
  [ "$1" != first ] || : >"$kept/unfinished"
  sync -f "$attempt"
}

apply_part() {
  if needs_nothing; then
    [ -e "$kept/version" ] || begin_attempt record
    is_pause || has_current_record || write_record
    return
  fi
  may_apply
  if is_renewal; then begin_attempt renewal; else begin_attempt first; fi
  install_packages
  apply
  within 180 in_place
  ! is_pause || return 0
  write_record
  : >"$kept/applied"
}

undo_part() {
  disable_new_services
  undo
  remove_record
  rm -rf "$attempt"
}

# Takes back only the latest `apply`, so a renewal that fails leaves the earlier version in place.
revert_part() {
  case $(cat "$attempt/kind" 2>/dev/null) in
    first) undo_part ;;
    record) remove_record ;;
    renewal)
      # shellcheck disable=SC2046 # a list
      stop_unit $(cat "$attempt/new-units" 2>/dev/null)
      restore_from "$attempt"
      # shellcheck source=/dev/null
      [ ! -e "$attempt/afterwards" ] || . "$attempt/afterwards"
      ;;
  esac
  rm -rf "$attempt"
}

need_own_node_and_values() {
  if [ "$(short_name "$(uname -n)")" != "$(short_name "$node")" ]; then
    echo "this script is for $node, and this is $(uname -n)" >&2
    exit 64
  fi
  for name in $unset; do
    eval "[ -z \"\$$name\" ]" || continue
    echo "$name has no value; give it one with: ernstfall plan --set $name=VALUE" >&2
    exit 64
  done
}

# After a lost connection, the rollback waits here until the script before it has finished.
run_to_the_end() {
  outlast_terminal
  exec 9>/run/ernstfall-step.lock
  flock --wait 900 9 || die "another step is still running here"
}

change_node() { # ACTION [ARGUMENT]
  ! has_own_file || run_to_the_end
  case $1 in
    install) needs_nothing || { may_apply; install_packages; } ;;
    *) "$1_part" "${2:-}" ;;
  esac 9>&-
  sync
  case $part:$1 in
    pause-service.sh:apply) echo "$remedy: the service is stopped" ;;
    pause-service.sh:undo) echo "$remedy: the service runs again" ;;
    *) echo "$remedy on $node: $1 is done" ;;
  esac
}

main() {
  action=${1:-} renews=''
  case $action in
    check | can_apply | prepare | install | apply) ! was_taken || renews=yes ;;
    verify | revert | undo) ;;
    *)
      echo "usage: sh THIS-FILE can_apply|prepare|install|apply|revert|undo|check|verify" >&2
      exit 64
      ;;
  esac
  case $action in
    check) tell_state ;;
    verify) verify_record ;;
    can_apply)
      need_own_node_and_values
      [ "$(id -u)" = 0 ] || die "steps need root, and $(id -un) may not use sudo without a password"
      (needs_nothing) >/dev/null 2>&1 || may_apply
      echo "$remedy on $node: nothing stands in the way"
      ;;
    *)
      need_own_node_and_values
      change_node "$@"
      ;;
  esac
}
