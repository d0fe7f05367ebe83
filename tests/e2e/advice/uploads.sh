# shellcheck shell=bash disable=SC2154,SC2034 # the test and its other parts share the variables
# uploads: a user who shares no code with Ernstfall. An upload counts once its node has flushed it.

# A node may notice a lost link this long after its peer has gone on alone.
clock_slack_s=30

client() {
  timeout_s=6 in_lab "$top/tests/e2e/owner_k3s/client" "$files" einstein \
    "$(address_of "${through:-$entry}")" "$@"
}
forget_uploads() {
  acknowledged=() uploads=0 warned_from_s='' has_overridden_drbd='' trusted_safe=''
}

flush_on() { # NODE NAME
  limit_s=8 run_on "$1" "file=\$(find /srv/cloud -xdev -name $2 | grep .) &&
    mountpoint -q /srv/cloud && sync \$file \${file%/*}"
}
upload() {
  local name=upload-$((++uploads))-$EPOCHSECONDS node
  client write put "$name" 2>/dev/null || return
  for node in "${copies[@]}"; do
    runs "$node" && flush_on "$node" "$name" 2>/dev/null || continue
    acknowledged+=("$name")
    return 0
  done
  return 1
}
# A user on the far side of a cut still reaches that node.
upload_at() { through=$1 upload || violation "$1 takes no upload"; } # NODE

blame_owner_for_what_lacks() { # NODE: that the owner has promoted without advice
  local there name kept=()
  there=$(run_on "$1" 'find /srv/cloud -xdev -name "upload-*" -size +0')
  for name in "${acknowledged[@]}"; do [[ $there != *"/$name"* ]] || kept+=("$name"); done
  acknowledged=("${kept[@]}")
}

was_warned_of() { # UPLOAD
  [ -n "$warned_from_s" ] && [ $((${1##*-} + clock_slack_s)) -ge "$warned_from_s" ]
}
state_of() { found=$(client state_of "$1" 2>>"$log"); }
verify_uploads() {
  local name found kept=()
  for name in "${acknowledged[@]}"; do
    eventually 20 state_of "$name"
    if [ "$found" = readable ]; then
      kept+=("$name")
    elif ! was_warned_of "$name"; then
      violation "$name is lost without a warning: $found" || return
    elif [ "$trusted_safe" = only ] && [ -z "$has_overridden_drbd" ]; then
      violation "$name is lost after SAFE, although nobody overrode DRBD" || return
    else
      note "lost, as the advice had warned: $name"
    fi
  done
  acknowledged=("${kept[@]}")
}
