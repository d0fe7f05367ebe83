# shellcheck shell=bash disable=SC2154 # the test sets the variables
# users: starts three busy users around a command, and finds out what they have lost.
users=() round=0

as_user() { # NAME COMMAND...
  in_lab "$top/tests/e2e/protection/busy_user" "$files" "$url" "$entry" "$user" "$work/$1" "${@:2}"
}
user_names() { echo {notes,photos,videos}"-$$-$round"; }
count_lines() { cat "$@" 2>/dev/null | wc -l; }

stop_users() {
  rm -f "$work"/*/go
  [ ${#users[@]} = 0 ] || wait "${users[@]}"
  users=()
}
has_uploaded() { [ -n "$(ls "$work/$1/owed" 2>/dev/null)" ]; } # NAME
start_users() {
  local name sizes=(4096 $((large_bytes / 10)) "$large_bytes")
  round=$((round + 1))
  for name in $(user_names); do
    mkdir "$work/$name"
    touch "$work/$name/go"
    as_user "$name" upload "$way" "${sizes[${#users[@]}]}" &
    users+=($!)
  done
  for name in $(user_names); do check "$name are being uploaded" eventually 90 has_uploaded "$name"; done
}

read_back() {
  local name
  for name in $(user_names); do as_user "$name" read_back; done >"$work/lost"
  ! grep -qE 'HTTP (425|50[234]|000)' "$work/lost"
}
while_users_upload() { # COMMAND...
  start_users
  check "$*" "$@"
  count_losses
}
count_losses() {
  local name read=0
  stop_users
  eventually 90 read_back
  for name in $(user_names); do
    read=$((read + $(count_lines "$work/$name/read")))
    as_user "$name" status_of -X DELETE "${url}remote.php/dav/files/$user/$name/" >/dev/null
  done
  say "users read back $read acknowledged files, and lost $(count_lines "$work/lost")"
}
nothing_is_lost() { ! grep -m 20 . "$work/lost" >&3; }
