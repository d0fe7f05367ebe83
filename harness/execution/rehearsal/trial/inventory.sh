#!/bin/sh
# inventory: asks the service on the copy as its users would. Their tokens and file names stay in the copy's room.
# shellcheck source-path=SCRIPTDIR/..
. ./versions.sh

keep_login() { say "$2" >"$room/login-$1"; } # NUMBER LOGIN
# The running server has the program and the settings with which OpenCloud issues a token.
# shellcheck disable=SC2016 # for the service's shell
issue_token() { # NUMBER NAME-FOR-SHELL NAME-FOR-CURL
  run_command $((60 * time_scale)) 'for process in /proc/[0-9]* ""; do
    if [ "$process/ns/net" -ef /proc/self/ns/net ] && tr "\0" " " <"$process/cmdline" | grep -qE "^[^ ]*opencloud[^ ]* server"; then break; fi
  done 2>/dev/null
  [ -n "$process" ] || { echo "error: --all-users needs OpenCloud, and no \"opencloud server\" is running"; exit 1; }
  tr "\0" "\n" <"$process/environ" | grep -E "^[A-Za-z_][A-Za-z0-9_]*=" | {
    while read -r variable; do export "$variable"; done
    "$process/exe" auth-app create --user-name='"$2"'
  }' >/dev/null
  issued=$(sed -n 's/^ token: //p' "$log")
  [ -n "$issued" ] || no "OpenCloud issued no token: $(last_words)"
  keep_login "$1" "user = \"$3:$issued\""
  say "token=$issued" >>"$room/environment"
}

log_in() { # HOST NUMBER: sets $site
  read -r scheme place <"$room/endpoint"
  site=$scheme://$1
  { curl_config "$place" "$(cat "$room/login-$2")"; say "max-time = $((600 * time_scale))"; } >"$room/curl"
}
ask() { : >"$room/body"; inside curl -q --config "$room/curl" --output "$room/body" --write-out '%{http_code}\n' "$@"; }
# These say nothing about the data.
expect_answer() { case $1 in 000 | 429 | 50[234]) is_running; no "it gives no answer (HTTP $1)" ;; esac; }

# Prints nothing if the service refuses.
get_json() { # HOST LOGIN-NUMBER PATH
  log_in "$1" "$2"
  status=$(ask "$site$3")
  expect_answer "$status"
  [ "$status" != 200 ] || cat "$room/body"
}
count_files() { # HOST LOGIN-NUMBER PATH SPACE-NUMBER
  log_in "$1" "$2"
  cat >"$room/inventory.pl" <<'EOF'
. ./inventory.pl
EOF
  echo 1000 >/proc/self/oom_score_adj
  inside perl "$room/inventory.pl" "$room" "$4" "$site" "$3" || { is_running; exit 1; }
}
# Also reads back what the versions before have stored.
try_upload() { # HOST FOLDER
  log_in "$1" 0
  file=$(mktemp "$room/upload-XXXXXX")
  head -c 100000 /dev/urandom >"$file"
  status=$(ask --max-time $((60 * time_scale)) --upload-file "$file" "$site$2${file##*/}")
  expect_answer "$status"
  case $status in 20?) ;; *) unless_it_called_others defect "it answers HTTP $status to an upload: $(last_words)" ;; esac
  limit=$(($(date +%s) + 60 * time_scale))
  for file in "$room"/upload-*; do
    while status=$(ask "$site$2${file##*/}"); [ "$status" = 425 ] && [ "$(date +%s)" -lt $limit ]; do sleep 0.5; done
    expect_answer "$status"
    cmp -s "$file" "$room/body" || unless_it_called_others defect "an upload does not come back as it was (HTTP $status)"
  done
}
