# shellcheck shell=bash disable=SC2154 # the test sets cluster, output, steps, address and plan_options
# taking_steps: has `plan` write its files, and follows their instructions as an owner would.

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2"; }
plan() { "$program" plan --cluster "$cluster" --dry-run --output "$output/plan" --set "service_address=$address" "${plan_options[@]}" "$@" >"$work/plan.log" 2>&1; }
step() { # REMEDY ACTION
  sh "$steps"/*-"$1"/step.sh "$2" >>"$work/steps.log" 2>&1 </dev/null || { tail -n 8 "$work/steps.log" >&3; return 1; }
}
# "REMEDY ACTION" of each command in the instructions, from the top.
commands_under() { sed -n "/^#* $1/,/^#/p" "$steps/README.md" | sed -nE 's#.*sh [0-9]+-([^/]*)/step\.sh (apply|undo).*#\1 \2#p'; }
follow() { # COMMANDS
  local remedy action
  [ -n "$1" ] || { bad "the instructions have no commands"; return 1; }
  while read -r remedy action; do check "$action $remedy" step "$remedy" "$action" || return; done <<<"$1"
}
take_listed() { # and go on with the cluster file that the last step brings
  follow "$(commands_under 'Take the step')" || return
  cp "$steps/$(sed -nE 's/.*ernstfall assess --cluster ([^ ]*).*/\1/p' "$steps/README.md")" "$cluster"
}
ha_findings_are() { # RULE...
  "$program" check --cluster "$cluster" --json >"$work/check.json" 2>>"$work/node.log"
  jq -e --arg wanted "$*" '[.rules[] | select(.rule | startswith("ha."))] |
    length > 0 and (map(select(.state == "found" or .state == "unknown") | .rule) | join(" ")) == $wanted' "$work/check.json" | grep -qx true
}
all_in_place() { plan && json_has "$output/plan/plan.json" 'all(.steps[]; .state == "in-place" or .state == "does-not-fit")' '[.steps[] | {remedy, state}]'; }
