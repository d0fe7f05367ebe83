#!/bin/sh
# cut: what a user finds at the service on a copy that was taken without a flush.
. ./service.sh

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
}

# Prints the status of an upload into a new folder.
upload_file() { # HOST LOGIN FOLDER CONTENT
  read -r scheme place <"$room/endpoint"
  printf %s "$4" >"$room/new-file"
  ask_copy "$2" --output /dev/null --request MKCOL "$scheme://$1$3" </dev/null >/dev/null
  ask_copy "$2" --output /dev/null --upload-file "$room/new-file" "$scheme://$1$3new" </dev/null
  return 0
}

needs_no_other_machine() { unless_it_called_others true "it answers with errors"; }
