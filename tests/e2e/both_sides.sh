# shellcheck shell=bash
# both_sides: holds a limit that a search found against uploads on both sides of it. Sourced after lab_functions.sh.
# An UPLOAD is a function of KIND and LEVEL. It returns 0 if the file was stored, and this if the shortage is shown to have
# kept it from that. Any other failure says nothing about the limit.
by_shortage=10

holds() { # UPLOAD KIND LEVEL
  for _ in 1 2 3; do "$@" || return; done
}

# Just beyond a limit only some uploads fail, so this side gets more tries.
breaks() { # UPLOAD KIND LEVEL
  for _ in {1..15}; do
    "$@"
    case $? in
      0) ;;
      "$by_shortage") return 0 ;;
      *) say "an upload failed, but not because of the shortage"; return 1 ;;
    esac
  done
  return 1
}

both_sides() { # UPLOAD KIND HELD-LEVEL [FAILED-LEVEL]
  check "curl stores a $2 at $3, three times" holds "$1" "$2" "$3"
  [ -n "${4:-}" ] || return 0
  check "the shortage breaks one at $4" breaks "$1" "$2" "$4" || return
  check "and one is stored again at $3" "$1" "$2" "$3"
}
