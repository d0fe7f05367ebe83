#!/bin/sh
# cut: what a user finds at the service on a copy that was taken without a flush.
. ./service.sh

# For start_service and is_running, a service that does not come up then has a defect.
is_after_cut=yes
still_runs() { is_running || no "it is starting again"; }

ask_copy() { # LOGIN CURL-OPTION...: more of curl's configuration comes from stdin
  login=$1
  shift
  { curl_config "$place" "$login"; cat; } |
    inside curl -q --config - --max-time $((10 * time_scale)) --write-out '%{http_code}\n' "$@"
}

# Prints a line for each file: the status, and the SHA-256 of the answer's body.
read_files() { # HOST LOGIN PATH...
  read -r scheme place <"$room/endpoint"
  host=$1 login=$2 number=0
  shift 2
  bodies=$(mktemp -d "$room/bodies.XXXXXX") && cd "$bodies" || no "$room is full"
  for path; do
    number=$((number + 1))
    : >"$number"
    printf 'url = "%s"\noutput = %s\n' "$scheme://$host$path" "$number"
  done | ask_copy "$login" >statuses
  seq $# | xargs sha256sum | cut -c 1-64 | paste -d ' ' statuses -
  rm -rf "$bodies"
  still_runs
}

# Prints the status of an upload into a new folder.
upload_file() { # HOST LOGIN FOLDER CONTENT
  read -r scheme place <"$room/endpoint"
  printf %s "$4" >"$room/new-file"
  ask_copy "$2" --output /dev/null --request MKCOL "$scheme://$1$3" </dev/null >/dev/null
  ask_copy "$2" --output /dev/null --upload-file "$room/new-file" "$scheme://$1$3new" </dev/null
  still_runs
}

needs_no_other_machine() {
  is_after_cut=
  unless_it_called_others true "it answers with errors"
}

whole_log() {
  [ -e "$log" ] || no "the service was not started"
  must head -n 2000 "$log" | without_secrets whole
}

# Of a start that has failed on another copy, held against the one that has worked here.
first_new_error() { # LOG-TEXT
  printf '%s\n' "$1" >"$room/failed-log" || no "$room is full"
  whole_log >"$room/harmless-log" # masked, as the other one is
  reason_in "$room/failed-log" "$room/harmless-log" first | quotable
}

damaged_files() {
  [ -e "$room/net" ] || no "the service was not started"
  cat >"$room/damaged.pl" <<'EOF'
. ./damaged.pl
EOF
  timeout $((30 * time_scale)) find "$room/copy" -xdev -ignore_readdir_race -type f -cmin -30 \
    -print0 >"$room/recent" || say "the search of the volume did not come to its end"
  # That file was written just before the service's first start.
  perl "$room/damaged.pl" "$room/copy" "$room/units" <"$room/recent"
}
