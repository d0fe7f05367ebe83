# shellcheck shell=bash disable=SC2154 # the test sets cluster, output, steps, address and plan_options
# taking_steps: has `plan` write its files, and follows their instructions as an owner would.

node() { "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2"; }
in_lab() { "$program" lab exec --lab "$lab" -- "$@"; }
plan() { in_lab "$program" plan --cluster "$cluster" --dry-run --output "$output/plan" --set "service_address=$address" "${plan_options[@]}" "$@" >"$work/plan.log" 2>&1; }
step_ends_with() { # STATUS REMEDY ACTION
  in_lab sh "$steps"/*-"$2"/step.sh "$3" 2>&1 </dev/null | tee -a "$output/steps.log" >"$work/step.log"
  [ "${PIPESTATUS[0]}" = "$1" ] || { tail -n 12 "$work/step.log" >&3; return 1; }
}
step() { step_ends_with 0 "$@"; } # REMEDY ACTION
step_said() { grep -qE -- "$1" "$work/step.log" || { tail -n 12 "$work/step.log" >&3; return 1; }; }

# The nodes' scripts are those of that release. They knew no proof, and those of 1.1.0 no `install`.
plan_of_release() { # COMMIT
  mkdir "$work/old"
  git -C "$top" archive "$1" remedies scenarios | tar -x -C "$work/old"
  ERNSTFALL_DATA=$work/old plan || return
  sed -i 's/^option=.*/option=--unproven/; /each_part install_part/d' "$steps"/*/step.sh
}
need_release() { # COMMIT
  git -C "$top" cat-file -e "$1" 2>/dev/null || { say "skipped: git lacks the commit $1"; exit 77; }
}
# NODE:KIND gives that node another firewall.
hardened() { # TOPOLOGY-FILE [NODE:KIND]...: prints it with nftables and needrestart
  local other changes=()
  for other in "${@:2}"; do changes+=(-e "s/^  ${other%:*}: *{/&firewall: ${other#*:}, /"); done
  sed -e '$a firewall: nftables\nneedrestart: true' "${changes[@]}" "$1"
}
# "REMEDY ACTION" of each command in the instructions, from the top.
commands_under() { sed -n "/^#* $1/,/^#/p" "$steps/README.md" | sed -nE 's#.*sh [0-9]+-([^/]*)/step\.sh (apply|undo).*#\1 \2#p'; }
follow() { # COMMANDS
  local remedy action
  [ -n "$1" ] || { bad "the instructions have no commands"; return 1; }
  while read -r remedy action; do check "$action $remedy" step "$remedy" "$action" || return; done <<<"$1"
}
take_listed() { # and go on with the cluster file that the last step brings
  follow "$(commands_under 'Apply the change')" || return
  cp "$steps/$(sed -nE 's/.*ernstfall assess --cluster ([^ ]*).*/\1/p' "$steps/README.md")" "$cluster"
}
run_check() { in_lab "$program" check --cluster "$cluster" --json >"$work/check.json" 2>>"$work/node.log"; }
check_found() { # RULE PATTERN: in its latest answer
  local rule=".rules[] | select(.rule == \"$1\")"
  json_has "$work/check.json" "$rule | .state == \"found\" and (tostring | test(\"$2\"))" "$rule"
}
ha_findings_are() { # RULE...
  run_check
  jq -e --arg wanted "$*" '[.rules[] | select(.rule | startswith("ha."))] |
    length > 0 and (map(select(.state == "found" or .state == "unknown") | .rule) | join(" ")) == $wanted' "$work/check.json" | grep -qx true
}
all_in_place() { plan && json_has "$output/plan/plan.json" 'all(.steps[]; .state == "in-place" or .state == "does-not-fit")' '[.steps[] | {remedy, state}]'; }
