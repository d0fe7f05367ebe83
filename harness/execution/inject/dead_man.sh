#!/bin/sh
# dead_man: a timer that undoes a fault without us: one of systemd, or in a container a process of its own.
. ../faults/node.sh

log() { if in_docker; then say "$*" >>/run/ernstfall.log; else logger -t ernstfall "$*"; fi; }
# The process counts seconds since the last heartbeat, a file in memory that a full disk cannot hold up. It ends with $keep.
# It tells its number from within its own session: until then, it would end with our process group.
start_countdown() { # SECONDS
  # shellcheck disable=SC2016 # its own arguments
  countdown=$(setsid sh -c 'echo $$
    exec >/dev/null
    left=$3
    while [ -e "$1/fire" ] && [ "$left" -gt 0 ]; do
      sleep 1
      if [ -e "$2" ]; then rm -f "$2"; left=$3; else left=$((left - 1)); fi
    done
    rm -f "$1/countdown" "$2"
    while [ -e "$1/fire" ] && ! sh "$1/fire"; do sleep 5; done
  ' sh "$keep" "/run/$mark.beat" "$1" </dev/null 2>/dev/null &)
  [ -n "$countdown" ] || no "the dead-man's countdown did not start"
  say "$countdown" >"$keep/countdown" || no "$keep/countdown cannot be written"
}

prepare() {
  if ! in_docker; then
    [ -d /run/systemd/system ] || no "systemd does not run this node, so that nothing could undo a fault without us"
    need systemd-run systemd
    need logger bsdutils
  fi
  need flock util-linux
  # shellcheck disable=SC2174 # what is above is the system's own
  mkdir -p -m 700 "${keep%/*}" && mkdir -m 700 "$keep" || no "$keep cannot be made"
}

# $1: seconds; $2: yes when it has to work after a reboot. The three files are written by then.
arm() {
  if in_docker; then start_countdown "$1"; return; fi
  sync "$keep/undo" "$keep/undone" "$keep/fire"
  if [ "$2" = yes ]; then
    unit=/etc/systemd/system/$mark-boot.service
    wants=/etc/systemd/system/multi-user.target.wants
    # Without `fire` the fault is undone, and the power failed while `forget` was at work. That is known only where its file
    # system is mounted.
    finish="rm -rf $keep; rmdir ${keep%/*}; rm -f $unit $wants/$mark-boot.service; systemctl daemon-reload"
    printf '%s\n' '[Unit]' "Description=ernstfall: undo of fault $token after a reboot" 'After=local-fs.target' \
      "RequiresMountsFor=$keep" 'StartLimitIntervalSec=0' '[Service]' 'Type=oneshot' \
      "ExecStart=/bin/sh -c '[ ! -e $keep/fire ] || exec /bin/sh $keep/fire; $finish'" \
      'Restart=on-failure' 'RestartSec=5' >"$unit" || no "$unit cannot be written"
    mkdir -p $wants
    ln -sf "$unit" $wants/ || no "$unit cannot be enabled"
    sync "$unit" $wants
  fi
  systemd-run --quiet --collect --unit="$mark" --description="ernstfall: undo of fault $token" --on-active="$1s" \
    --timer-property=AccuracySec=100ms --property=Type=oneshot --property=Restart=on-failure --property=RestartSec=5 \
    --property=StartLimitIntervalSec=0 --property=OOMScoreAdjust=-1000 /bin/sh "$keep/fire" || no "systemd-run failed"
}

# Its timer, and whether it fires: "active inactive" while it waits.
states() {
  if ! in_docker; then systemctl show -p ActiveState --value "$mark.timer" "$mark.service" | tr -s '\n' ' '
  elif [ -s "$keep/countdown" ] && kill -0 "$(cat "$keep/countdown")" 2>/dev/null; then printf 'active inactive '
  else printf 'inactive inactive '; fi
}

# $1 $2 $3: SHA-256 of undo, undone and fire.
prove() {
  case $(states) in
    'active inactive '*) ;;
    active*) no "the dead-man is firing" ;;
    *) no "the dead-man's timer is not active" ;;
  esac
  wrong=$(printf '%s  %s\n' "$1" "$keep/undo" "$2" "$keep/undone" "$3" "$keep/fire" | sha256sum -c 2>/dev/null) ||
    no "$(say "$wrong" | grep -v -m 1 ': OK$' | cut -d : -f 1) is not what we sent"
}

extend() {
  now=$(states)
  case $now in *' inactive '*) ;; *) no "the dead-man is firing" ;; esac
  [ "$now" = 'active inactive ' ] && [ -e "$keep/undo" ] || no "the dead-man has fired, or someone removed it"
  if in_docker; then touch "/run/$mark.beat"; else systemctl restart "$mark.timer"; fi || no "the dead-man's timer does not begin anew"
}

# Run by the timer's service, at boot, and by `heal` when there is no journal.
fire() {
  if ! { sh "$keep/undo" && sh "$keep/undone" >/dev/null; }; then
    [ -d "$keep" ] || exit 0 # somebody else has undone it meanwhile
    log "$token: the dead-man's undo failed; again in 5 s"
    exit 1
  fi
  log "$token undone by its dead-man at $(date -u +%FT%TZ)"
  forget
  systemctl stop "$mark.timer" 2>/dev/null
  has_failed= # systemd would start this again for ever, although its file is gone
  exit 0
}
