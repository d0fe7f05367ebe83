# shellcheck shell=bash disable=SC2154,SC2034 # the test and its other parts share the variables
# owner: asks `check`, and carries out its first procedure that is possible and has not yet failed.

advice=$work/advice.json
answered_for=
most_rounds=30 screen_lines=50 answer_max_ms=30000
declare -A tries

ask() {
  hide_unplugged add
  [ -n "$cases_seen" ] || ernstfall check --cluster "$cluster" >"$work/screen" 2>&1
  ernstfall check --cluster "$cluster" --json >"$work/check.json" 2>>"$log"
  hide_unplugged delete
  jq .situation "$work/check.json" >"$advice"
  [ -n "$cases_seen" ] || cat "$work/screen" >>"$log"
  jq -r '"ADVICE \(.case), \(.promotion), served: \(.users_served)", .reasons[], .nodes[],
    (.procedures[] | "  \(.title)")' "$advice" >>"$log"
  jq -r --arg story "$story" '"\($story) \(.situation.case) \(.took_ms)"' "$work/check.json" \
    >>"$output/times"
}
said() { jq -r "$1" "$advice"; }

verify_answer() { # whether uploads worked before it
  [ "$(jq .took_ms "$work/check.json")" -le $answer_max_ms ] ||
    violation "check took more than $answer_max_ms ms" || return
  [ -n "$cases_seen" ] || ! grep -q 'explains these findings' "$work/screen" ||
    [ "$(wc -l <"$work/screen")" -le $screen_lines ] ||
    violation "the advice has more than $screen_lines lines" || return
  read_truth
  # What changed while `check` ran may have been true at that moment.
  [ "$whole_truth" = "$truth_before" ] || return 0
  jq -c '{case, promotion, users_served, options: [.procedures[].actions], state}' "$advice" \
    >>"$output/states.jsonl"
  verify_reasons || return
  case $(said .users_served)/$1 in
    true/no) eventually 20 upload || violation "users are called served, but uploads fail" ;;
    false/yes) ! upload || violation "users are called not served, but uploads work" ;;
  esac
}

everything_can_be_repaired() {
  local node
  note "EVERYTHING CAN BE REPAIRED NOW"
  gone=() can_repair=yes
  for node in "${!broken_disk[@]}"; do
    repair_disk "$node" >>"$log" 2>&1
    draw 2
    # A new disk is fitted only while another holds the data.
    [ "$drawn" = 0 ] || ! is "$(other_copy "$node")" disk UpToDate || ! runs "$node" ||
      run_on "$node" 'blkdiscard -zf /dev/mapper/data' >>"$log" 2>&1
  done
}

is_possible() { # ACTION NODE
  case $1 in
    start-node) [ -z "${gone[$2]:-}" ] ;;
    reach-node | repair-link) [ -n "$can_repair" ] || { [ "$1" = reach-node ] && [ "$2" = "$entry" ]; } ;;
    use-new-disk) [ -z "${broken_disk[$2]:-}" ] ;;
  esac
}
# The actions that have no command, and what follows from those that have.
before_pasting() { # ACTION NODE OTHER
  case $1 in
    start-node) [ -z "$can_repair" ] || repair_links_of "$2" ;;
    free-space) run_on "$2" 'rm /srv/cloud/filler && sync' ;;
  esac
}
after_pasting() { # ACTION NODE
  case $1 in
    start-node) has_booted "$2" ;;
    switch-off) ! is_off "$2" || condition[$2]=off ;;
  esac
}
# The advice asks for its commands before the link or the node returns.
repair_at_last() { # ACTION NODE OTHER
  case $1 in
    repair-link) repair_link "$2" "$3" ;;
    reach-node)
      repair_links_of "$2"
      runs "$2" || power_cycle "$2"
      ;;
  esac
}
each_action() { # FUNCTION NUMBER
  local action node other
  while read -r action node other <&4; do
    "$1" "$action" "$node" "$other" >>"$log" 2>&1 || [ "$1" != is_possible ] || return
  done 4< <(said ".procedures[$2].actions[] | \"\\(.action) \\(.node) \\(.other)\"")
}

# Prints "NODE<tab>COMMANDS" for each block, joined as on the console.
blocks_of() { # NUMBER
  said "reduce .procedures[$1].steps[] as \$step ([];
      if length > 0 and .[-1].node == \$step.node
      then .[-1].command += \" && \" + \$step.command else . + [\$step] end)
    | .[] | \"\\(.node // \"here\")\\t\\(.command)\""
}
paste_block() { # NODE COMMANDS
  note "PASTE on $1: $2"
  if [ "$1" = here ]; then
    in_lab sh -c "$2" </dev/null
  else
    runs "$1" && limit_s=$paste_max_s run_on "$1" "$2"
  fi >>"$log" 2>&1
}

note_warning() { # NUMBER
  local from_s
  [ "$(said ".procedures[$1].may_lose")" != null ] || return 0
  from_s=$(said ".procedures[$1].loses_after_s // 0")
  [ "${warned_from_s:-$EPOCHSECONDS}" -lt "$from_s" ] || warned_from_s=$from_s
  if [ "$(said .promotion)" = safe ] && [ "$trusted_safe" != no ]; then
    trusted_safe=only
  else
    trusted_safe=no
  fi
}

# No advice can keep a node that is off from promoting itself when it starts.
was_warned_of_boot() { # NUMBER
  [[ $(said ".procedures[$1].note") == *'makes itself Primary at boot'* ]] &&
    [[ $topology != *quorum* || -n $has_overridden_drbd || $cases_seen == *no-quorum* ]] &&
    cases_seen+=' (two Primaries, as warned)'
}

carry_out() { # NUMBER
  local node commands before status=0
  note "CHOSEN $(said ".procedures[$1] | .title + \": \" + .note")"
  note_warning "$1"
  each_action before_pasting "$1"
  while [ $status = 0 ] && IFS=$'\t' read -r node commands <&5; do
    before=$(writers | wc -l)
    paste_block "$node" "$commands" || status=$?
    [ "$node" != here ] || each_action after_pasting "$1"
    read_truth
    [ "$before" = 2 ] || [ "$(writers | wc -l)" -lt 2 ] || was_warned_of_boot "$1" ||
      violation "there are two writers" || return
  done 5< <(blocks_of "$1")
  each_action repair_at_last "$1"
}

# Sets `chosen` and `must_wait_for_repair`. DRBD may refuse at first, so most get two tries.
choose_procedure() {
  local key most_tries
  must_wait_for_repair=
  for ((chosen = 0; chosen < $(said '.procedures | length'); ++chosen)); do
    key="$(said ".case + .procedures[$chosen].title") $truth_before"
    # Copying files from the losing side changes nothing, so it is not repeated.
    [[ $key != *'First copy'* ]] || [ "$(grep -c 'CHOSEN First copy' "$log")" = 0 ] || continue
    each_action is_possible $chosen || { must_wait_for_repair=yes; continue; }
    most_tries=2
    [[ $key != *'If that does not help'* ]] || most_tries=1
    [ "${tries[$key]:-0}" -lt $most_tries ] || continue
    tries[$key]=$((${tries[$key]:-0} + 1))
    return 0
  done
  return 1
}

users_are_back() { [ "$1" = yes ]; }
all_is_well() { [ "$1" = yes ] && [ "$(said .case)" = healthy ] && is_redundant; }

# Returns 1 if the advice runs out, and 2 after a violation.
follow_advice() { # GOAL
  local served chosen idle=0 must_wait_for_repair=''
  tries=()
  for _ in $(seq $most_rounds); do
    served=no
    ! upload || served=yes
    read_truth
    truth_before=$whole_truth
    note "TRUTH served: $served $whole_truth"
    # The answer that ended the previous goal still stands if nothing has changed.
    [ "$served $whole_truth" = "$answered_for" ] || ask
    answered_for=
    verify_answer $served || return 2
    [[ $cases_seen == *" $(said .case)" ]] || cases_seen+=" $(said .case)"
    if "$1" $served; then
      answered_for="$served $truth_before"
      return 0
    fi
    if [ "$(said .case)" = healthy ] || ! choose_procedure; then
      [[ -z $must_wait_for_repair || $(said .case) != @(network|no-copy) ]] || return 1
      # A resync or a reconnection may take a while; other states do not end by waiting.
      case $(said .case) in healthy | degraded | changing) ((++idle)) ;; *) ((idle += 4)) ;; esac
      [ $idle -le 8 ] || return 1
      sleep 4
      continue
    fi
    idle=0
    carry_out "$chosen" || return 2
    [ $served = no ] || [ "$(said .users_served)" = false ] || eventually 30 upload ||
      violation "users were served, and no longer are" || return 2
    [ $served = yes ] || eventually $((start_max_s / 10)) upload
  done
  return 1
}

has_usable_copy() { # NODE
  [ "${condition[$1]}" != off ] && [ -z "${broken_disk[$1]:-}" ] && ! is_cut $entry "$1" &&
    { is "$1" drbd down || is "$1" disk 'UpToDate|Consistent|Outdated'; } && ! is_silent "$1"
}
judge_dead_end() { # the status of follow_advice
  [ "$1" = 1 ] || return 1
  ! has_usable_copy prod && ! has_usable_copy mirror ||
    violation "a node that runs has a copy, but users are not served"
}
