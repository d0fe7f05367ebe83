#!/bin/sh
# second_look: makes a user's requests from this node. second_look.cpp appends the calls.
# A password goes from the shell's own printf through a pipe, so no process list or file shows it.
. ../../foundation/node_scripts/sections.sh

# Descriptor 3 has the certificates to trust. The last line is "STATUS FROM TO EXIT".
fetch() { # CERTIFICATES CONFIGURATION
  printf '%s\n' "$1" | {
    printf '%s\n' "$2" | curl -q --config -
    echo " $?"
  } 3<&0 2>/dev/null
}

# Fails where a further request would only wait again, or count against this node.
request() { # SECTION CERTIFICATES CONFIGURATION
  said=$(fetch "$2" "$3" | tail -c 1000000)
  echo "== $1"
  printf '%s\n' "$said" | sed 's/^/|/'
  case $(printf '%s\n' "$said" | tail -n 1) in
    401* | 429*) false ;;
    *' 0') ;;
    *) false ;;
  esac
}

# Tells NODE if an SSH server speaks there. It does not log in.
greet() { # NODE ADDRESS PORT
  ssh-keyscan -T $((3 * time_scale)) -t ed25519 -p "$3" -- "$2" 2>&1 </dev/null |
    grep -q ' SSH-' && echo "$1"
}
