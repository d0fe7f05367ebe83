# shellcheck shell=sh disable=SC2154 # sections.sh sets the variable sudo
# opencloud_damage: the files that keep OpenCloud 9 from starting after a power cut.
# Its event store, NATS, renames each consumer's state into place without a flush. A cut can leave
# that file full of zeros, and NATS 2.15 then fails. Without the file, it starts.

zeroed_event_state() { # VOLUME
  stores=$(must timeout $((5 * time_scale)) $sudo find "$1" -xdev -maxdepth 6 \
    \( -name storage -o -name thumbnails \) -prune -o -type d -path '*/nats/jetstream' -print -prune)
  [ -z "$stores" ] || printf '%s\n' "$stores" | while read -r store; do
    # shellcheck disable=SC2016 # the variables are perl's
    must $sudo find "$store" -type f -path '*/obs/*/o.dat' -size +0 \
      -exec perl -0777 -ne 'print "$ARGV\n" if !/[^\0]/' {} +
  done
}
