# shellcheck shell=bash disable=SC2154,SC2034 # the test and its other parts share the variables
# machines: what is true of the lab's nodes, read without Ernstfall, and their power and cables.

copies=(prod mirror) entry=load
# `condition` is on, off, frozen or hung. A node that is `gone` cannot be brought back at first.
declare -A condition gone truth broken_disk unplugged
has_pods='' start_max_s=60 paste_max_s=90
[[ $topology != *k3s* ]] || has_pods=yes start_max_s=300 paste_max_s=200

in_lab() { "$program" lab exec --lab "$lab" -- "$@"; }
address_of() { awk -v node="$1" '$1 == node {print $2}' "$work/addresses"; }
note() { printf '%s %s\n' "$(date -u +%T)" "$*" >>"$log"; }
violation() {
  local node
  note "VIOLATION: $*"
  bad "$story:$happened: $* (see $log)"
  for node in "${copies[@]}"; do
    ! runs "$node" || run_on "$node" 'hostname; drbdadm status; dmesg | grep drbd | tail -n 40'
  done >"${log%.log}.drbd" 2>&1
  return 1
}

# A kept connection would outlive its node.
run_on() { # NODE SHELL-TEXT
  timeout -k 1 "${limit_s:-20}" "$program" lab ssh "$1" --lab "$lab" -- sh -c "$2" </dev/null
}
answers() { limit_s=5 run_on "$1" true 2>/dev/null; }
runs() { [ "${condition[$1]}" = on ]; }
other_copy() { if [ "$1" = prod ]; then echo mirror; else echo prod; fi; }

# Bash's own generator differs between its versions.
draw() { # COUNT: sets `drawn` to a number below it
  for _ in 1 2 3; do random_state=$(((random_state * 1103515245 + 12345) % 2147483648)); done
  drawn=$((random_state / 65536 % $1))
}

signal_machine() { # SIGNAL NODE
  local pid
  pid=$("$program" lab status --lab "$lab" --json |
    jq -r --arg node "$2" '.nodes[] | select(.name == $node) | .pid')
  kill "-$1" -- "-$(ps -o pgid= -p "$pid" | tr -d ' ')"
}
thaw_all() {
  local node
  for node in "${!condition[@]}"; do
    [ "${condition[$node]}" != frozen ] || signal_machine CONT "$node"
  done
}
switch_off() {
  "$program" lab power --lab "$lab" "$1" off >>"$log" 2>&1
  condition[$1]=off
}
has_booted() { # NODE
  condition[$1]=on
  eventually 90 answers "$1" || return
  # A disk that has failed does so again after a boot.
  [ -z "${broken_disk[$1]:-}" ] || break_disk "$1"
}
switch_on() {
  "$program" lab power --lab "$lab" "$1" on >>"$log" 2>&1
  has_booted "$1"
}
is_off() { "$program" lab power --lab "$lab" "$1" status | grep -w off >/dev/null; }

break_disk() { # NODE
  broken_disk[$1]=yes
  run_on "$1" 'dmsetup table data | grep -v error >/run/data.table
    echo "0 $(blockdev --getsz /dev/mapper/data) error" | dmsetup load data
    dmsetup resume --nolockfs data
    drbdadm detach --force r0' >>"$log" 2>&1
}
repair_disk() { # NODE
  unset "broken_disk[$1]"
  ! runs "$1" || run_on "$1" 'dmsetup load data /run/data.table && dmsetup resume data'
}

# The cables are cut in the lab's bridge, so that they stay cut when a node restarts.
cables() { in_lab nft "$*"; }
set_cable() { # add|delete ADDRESS ADDRESS
  cables "add element bridge advice cut { $2 . $3, $3 . $2 }"
  cables "$1 element bridge advice cut { $2 . $3, $3 . $2 }"
}
cut_link() { set_cable add "$(address_of "$1")" "$(address_of "$2")"; }
repair_link() { set_cable delete "$(address_of "$1")" "$(address_of "$2")"; }
is_cut() { [[ $(cables list set bridge advice cut) == *"$(address_of "$1") . $(address_of "$2")"* ]]; }
repair_links_of() { # NODE
  local other
  for other in "${!condition[@]}"; do [ "$other" = "$1" ] || repair_link "$1" "$other"; done
  unset "unplugged[$1]"
}
# The test has to see an unplugged node, so it is hidden only while `check` runs.
hide_unplugged() { # add|delete
  local node
  for node in "${!unplugged[@]}"; do
    cables "$1 element bridge advice hidden { $(address_of "$node") }"
  done
}

reset_machines() {
  local node
  thaw_all
  gone=() truth=() broken_disk=() unplugged=() happened='' cases_seen=''
  for node in "${copies[@]}" $entry; do condition[$node]=on; done
  cables 'add table bridge advice
    delete table bridge advice
    table bridge advice {
      set cut { type ipv4_addr . ipv4_addr; }
      set hidden { type ipv4_addr; }
      chain between { type filter hook forward priority 0; ip saddr . ip daddr @cut drop; }
      chain from_host { type filter hook output priority 0; ip daddr @hidden tcp dport 22 drop; }
    }'
  "$program" lab reset --lab "$lab" >>"$log" 2>&1 && return
  # The next reset erases the nodes' logs, which alone say why this one failed.
  for node in "${!condition[@]}"; do
    run_on "$node" 'hostname; systemctl --failed; journalctl --boot --lines 150'
  done >>"$log" 2>&1
  return 1
}

# Sets truth[NODE.KEY]. A node that is frozen keeps what it last said, as it would go on from there.
read_truth() {
  local node key value
  for node in "${!condition[@]}"; do
    ! runs "$node" || run_on "$node" "$(<"$top/tests/e2e/advice/tell-truth")" >"$work/$node.truth" &
    [ "${condition[$node]}" != off ] || : >"$work/$node.truth"
  done 2>>"$log"
  wait
  truth=()
  for node in "${!condition[@]}"; do
    while read -r key value; do truth[$node.$key]=$value; done <"$work/$node.truth"
  done
  whole_truth=$(cd "$work" && grep . ./*.truth | xargs)
}
is() { [[ ${truth[$1.$2]:-} == @($3) ]]; } # NODE KEY PATTERN
connection_of() { echo "${truth[$1.to-$2]:-${truth[$1.to-peer]:-}}"; } # NODE PEER

can_write() { is "$1" role Primary && is "$1" quorum yes && is "$1" suspended no; }
writers() {
  local node
  for node in "${copies[@]}"; do ! can_write "$node" || ! is "$node" volume rw || echo "$node"; done
}
is_redundant() {
  read_truth
  ! grep -qP '^to-[a-z]+ (?!Connected$)' "$work"/*.truth &&
    ! grep -q '^drbd down' "$work"/{prod,mirror}.truth &&
    is prod disk UpToDate && is mirror disk UpToDate
}
