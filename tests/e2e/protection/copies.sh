# shellcheck shell=bash disable=SC2154,SC2034 # the test sets and uses the variables
# copies: holds the loss on a copy against a raw power cut.

copy_loses() { # some|nothing
  local expected='== 0'
  [ "$1" = nothing ] || expected='> 0'
  check "a rehearsal" ends_well rehearse --power-cut --cluster "$cluster" --yes
  check "passes, and says that a power cut would lose $1" json_has "$result" \
    ".verdict == \"pass\" and (.rehearsals[0].power_cut | .takes_uploads and .lost $expected)" .why
  say "$(jq -c '.rehearsals[0].power_cut' "$result")"
  ernstfall trend >"$work/trend.log" 2>&1
  check "the trend shows it" grep -q 'a power cut would lose' "$work/trend.log"
}

copy_is_busy() {
  local rule=/etc/apache2/conf-enabled/busy.conf
  plant "$standby" "echo 'RedirectMatch 503 -after/new' >$rule"
  check "a rehearsal" ends_well rehearse --power-cut --cluster "$cluster" --yes
  plant "$standby" "rm $rule"
  check "a busy service on the copy is not called broken" \
    grep -q 'would lose is unknown: .*no clear answer' "$work/rehearse.log"
}

take_durable_uploads() {
  local output=$work steps=$work/plan/files address=$entry plan_options=()
  check "a plan's files" plan --only durable-uploads && take_listed
}

# The copy would end as soon as the standby missed its peer, or users were cut off.
ping_seldom() { plant "$standby" 'drbdadm net-options --ping-int=120 r0'; }
let_the_copy_outlive_a_cut() {
  ping_seldom
  mkdir -p "$work/home/scenarios"
  sed -e '/^stop_when:/,/^$/d; s/rate_max: 2Hz/rate: 5Hz/' \
    -e 's/hold: 15min}/hold: 15min, with: {cuts: 1, clients: 0}}/' "$top/scenarios/rehearsal.yaml" \
    >"$work/home/scenarios/rehearsal.yaml"
}
cut_with_the_copy() { # LOG
  node "$standby" 'for _ in $(seq 9000); do
    set -- /var/lib/ernstfall/*/origin; [ -e "$1" ] && exit; sleep 0.02; done; exit 1' || return
  "$program" lab power "$primary" off --lab "$lab" >/dev/null
  eventually 100 grep -qE 'unusable on the copy|is unknown' "$1"
  plant "$standby" 'drbdadm disconnect --force r0 && drbdadm connect r0'
  ping_seldom
  "$program" lab power "$primary" on --lab "$lab" >/dev/null
}
is_whole() {
  on_node "$primary" 'drbdadm dstate r0 | grep -x UpToDate/UpToDate && mountpoint /srv/cloud'
}
# The run's own read-back shows what the cut has lost. A few uploads lie between the two moments.
one_trial() {
  local log=$work/trial.log on_copy raw rehearsal
  let_the_copy_outlive_a_cut
  : >"$log"
  ernstfall rehearse --power-cut --cluster "$cluster" --yes >"$log" 2>&1 &
  rehearsal=$!
  check "the Primary loses its power as the copy is taken" cut_with_the_copy "$log"
  wait $rehearsal
  on_copy=$(grep -oP '\d+(?= of \d+ acknowledged uploads are missing or unusable on the copy)' "$log")
  raw=$(jq .rpo.lost "$result")
  check "the copy lost ${on_copy:-?}, and the cut $raw" \
    test "${on_copy:--9}" -le "$raw" -a "$raw" -le $((${on_copy:--9} + 3))
  check "the cluster is whole again" eventually 120 is_whole
}
copy_agrees() { # COUNT
  local trial
  for trial in $(seq "$1"); do
    say "trial $trial"
    one_trial
  done
  rm -r "$work/home/scenarios"
  plant "$standby" 'drbdadm adjust r0'
}
