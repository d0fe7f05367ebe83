# shellcheck shell=bash disable=SC2154 # the test and its other parts share the variables
# reasons: what has to be true of the machines for each sentence of the advice. A sentence that is
# not here fails the test. What the advice says of the data is judged by the uploads in the end.

is_silent() { [[ ${condition[$1]} == @(frozen|hung) || -n ${unplugged[$1]:-} ]]; }
are_connected() { [ "$(connection_of "$1" "$2")" = Connected ]; }
cannot_reach() { is_cut "$1" "$2" || [[ ${condition[$2]} == @(off|frozen) ]]; }
sends_users_to() { [ "${truth[$entry.backend]:-}" = "$(address_of "$1")" ]; }
has_pod_on() { run_on $entry "kubectl get pod -l app=cloud -o wide | grep -w $1 | grep -q '$2'"; }

# The names in the sentence are $a, $b and $c, in their order.
holds() { # SENTENCE
  local a b c
  read -r a b c _ < <(grep -owE 'prod|mirror|load' <<<"$1" | xargs)
  case $1 in
    'Try an upload first.'* | 'Choose the side'* | 'Find out which node'* | 'Try the service from'*) ;;
    *' could not tell this, '*) ;; # it claims nothing of the machines
    *' still counts '*) are_connected "$a" "$b" && ! are_connected "$b" "$a" ;;
    *' is switched off.' | *'its power control says'*) [ "${condition[$a]}" = off ] ;;
    *' does not answer.' | *' may still run and write: '*) is_silent "$a" ;;
    *'DRBD still sees it as Primary.'*) is_silent "$a" && is "$a" role Primary ;;
    'The service answers although '*) is_silent "$a" && is "$a" role Primary ;;
    'Users arrive at '*'no failover'*) [ "$a" = "$entry" ] ;;
    'DRBD is not up on '*) is "$a" drbd down ;;
    *' has no disk attached.') is "$a" disk 'Diskless|Failed' ;;
    *' has stopped connecting to '*) [ "$(connection_of "$a" "$b")" = StandAlone ] ;;
    *', and no resync runs.') is "$a" disk 'Outdated|Inconsistent|Consistent' ;;
    *' both try to connect, '*) ! are_connected "$a" "$b" ;;
    *' is still Primary or has '*)
      is "$b" role Primary && { is "$a" role Primary || ! is "$a" volume unmounted; }
      ;;
    *'quorum is switched off on '*) ! is "$a" option majority ;;
    'No node is Primary.') ! is prod role Primary && ! is mirror role Primary ;;
    *' is Primary without a quorum'*) is "$a" role Primary && is "$a" quorum no ;;
    'DRBD has suspended '*) ! is "$a" suspended no ;;
    *'reaches no current copy.') is "$a" role Primary && ! is "$a" disk UpToDate ;;
    *'every flushed write: it is connected '*) are_connected "$a" "$b" ;;
    *'every flushed write: its data '*) is "$a" disk 'UpToDate|Consistent|Outdated' ;;
    *' has written nothing alone'*) is "$a" drbd up ;;
    *' is Inconsistent'*) is "$a" disk Inconsistent ;;
    *' is UpToDate and has the quorum.'*)
      is "$a" disk UpToDate && is "$a" quorum yes && is "$a" option majority
      ;;
    *' is UpToDate, but '*) is "$a" disk UpToDate ;;
    *' has no quorum, and gets none '*) is "$a" quorum no ;;
    *' is Outdated: '*) is "$a" disk Outdated ;;
    *' is only Consistent: '*) is "$a" disk Consistent ;;
    *' has writes that '*) ! are_connected "$a" "$b" && has_been_primary_alone "$a" ;;
    'Users reach '*) is "$a" role Primary && { [ -n "$has_pods" ] || ! sends_users_to "$(other_copy "$a")"; } ;;
    *' has not mounted the volume.') is "$a" role Primary && is "$a" volume unmounted ;;
    *' is mounted read-only.') is "$a" volume ro ;;
    *' has gone read-only after '*) is "$a" volume failed || is "$a" journal aborted ;;
    *' is full, and so '*) is "$a" space none ;;
    'Kubernetes does not run on '*) ! is "$a" kubelet runs ;;
    'Not running on '*) ! is "$a" service runs ;;
    *'but no pod of the service.') ! has_pod_on "$a" ' 1/1 *Running' ;;
    *' is not Ready.') has_pod_on "$a" . ;;
    *' has its only pods on '*) ! runs "$a" || is_silent "$a" ;;
    'The proxy on '*) sends_users_to "$b" && is "$c" service runs ;;
    *'which gets no answer to a ping '*) cannot_reach "$a" "$b" ;;
    *'which gets an answer to a ping '*) ! cannot_reach "$a" "$b" && cannot_reach "$a" "$c" ;;
    *'sees nothing wrong with '*) can_write "$a" && is "$a" volume rw ;;
    *) false ;;
  esac
}

# DRBD's bitmap counts the blocks that the peer lacks.
has_been_primary_alone() {
  run_on "$1" 'drbdsetup status --verbose --statistics r0 | grep -q "out-of-sync:[1-9]" ||
    grep -q "oos:[1-9]" /proc/drbd'
}

verify_reasons() {
  local reason
  while read -r reason; do
    holds "$reason" || { read_truth; [ "$whole_truth" != "$truth_before" ]; } ||
      violation "this is not true: $reason" || return
  done < <(jq -r '.reasons[]' "$advice")
}
