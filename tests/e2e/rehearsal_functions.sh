# rehearsal_functions: runs a rehearsal on the lab of lab_functions.sh, and looks at the standby afterwards.
runs=${output:-$work}/rehearsals result=$work/rehearsal.json

is_standby_again() {
  on_node mirror 'drbdsetup events2 --now r0 | grep "replication:Established peer-disk:UpToDate" && [ "$(drbdadm dstate r0 | cut -d / -f 1)" = UpToDate ] &&
    ! { cat /proc/mounts; dmsetup ls; losetup -a; lvs; systemctl list-units --all; ls /run /run/udev/rules.d /run/systemd/system /dev/mapper /sys/fs/cgroup; } |
      grep -E "ernstfall-+[0-9a-f]{8}" && [ ! -e /var/lib/ernstfall ] &&
    ! dmsetup table | grep snapshot-origin && ! dmsetup info | grep -E "SUSPENDED|INACTIVE" && ! pgrep -x "apache2|opencloud"'
}
begin_rehearsal() { # [PARAMETERS]
  local command=(rehearse)
  if [ -n "${1:-}" ]; then
    sed "s/hold: 15min/&, with: {$1}/" "$top/scenarios/rehearsal.yaml" >"$work/rehearsal.yaml"
    command=(run "$work/rehearsal.yaml")
  fi
  begin_harness "${command[@]}"
}
begin_harness() { # COMMAND...
  : >"$work/log"
  "$program" "$@" --lab "$lab" --runs "$runs" --dead-man "${dead_man:-20s}" --json >"$result" 2>"$work/log" &
  harness=$!
}
reaches() { # WORD of its progress
  until grep -qE "s +$1 " "$work/log"; do
    kill -0 "$harness" 2>/dev/null || { bad "the run ended before \"$1\": $(tail -n 3 "$work/log")"; return; }
    sleep 0.02
  done
}
rehearse() { # EXIT-CODE [PARAMETERS]
  dead_man=60s begin_rehearsal "${2:-}"
  ends_unnoticed "$1"
}
ends_unnoticed() { # EXIT-CODE
  local status=0
  wait "$harness" || status=$?
  say "$(jq -r .why "$result")"
  [ $status = "$1" ] || { cat "$work/log"; jq -c '.checks[] | select(.verdict != "pass")' "$result"; } >&3
  check "exit code $1" test $status = "$1"
  check "users had no outage" json_has "$result" '.rto.outage_observed == false and any(.checks[]; .name == "rto" and .verdict == "pass")' .rto
  check "mirror is a standby again, and nothing is left" is_standby_again
}
says() { check "it says: $1" json_has "$result" "${2:-.why} | test(\"$1\")" "${2:-.why}"; }
could_take_over() {
  rehearse 0
  says 'mirror could have taken over.*mounted in.*service up in.*test files there'
}
