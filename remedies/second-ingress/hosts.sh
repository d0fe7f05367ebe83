# shellcheck shell=sh
# For the parts that lead the service's name to the address that moves.

# shellcheck disable=SC2016 # awk's
move_name() { # FROM TO: in a hosts file on standard input
  awk -v name="$service_host" -v from="$1" -v to="$2" '
    $1 == from {
      indent = substr($0, 1, index($0, from) - 1)
      for (i = 2; i <= NF && $i !~ /^#/; i++) if ($i == name) {$i = ""; print indent to, name; if (NF == 2) next}
    } 1'
}
