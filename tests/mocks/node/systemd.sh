#!/bin/sh
# systemd: the made-up node's apache2.service, and the transient units of a fault.
# shellcheck disable=SC2154 # programs.sh sets the variables

answer_systemd() {
  case $program in
    systemctl) answer_systemctl "$@" ;;
    systemd-run) start_transient "$@" ;;
    systemd-detect-virt) echo none; return 1 ;;
    systemd-escape) echo "$1" ;;
    timedatectl) echo yes ;;
    journalctl) echo '1800000000.0 prod kernel: drbd r0: role( Secondary -> Primary )' ;;
  esac
}

start_transient() {
  case $* in
    *--on-active*) set_on timer ;;
    *) set_on hog ;;
  esac
  case $SCRIPT in
    crash_loop) echo 2 >"$keep/kills"; restart_service ;;
    filter) set_on rules; set_on table ;;
    memory) printf '%s\n' 'MemTotal: 1000000 kB' 'MemAvailable: 1000 kB' >"$W/proc/meminfo" ;;
    oom_node) echo 'oom_kill 1' >"$W/proc/vmstat"; : >"$keep/seen" ;;
    processes) eval "echo \${$(($# - 2))}" | tee "$keep/ours" >"$W/proc/sys/kernel/threads-max" ;;
  esac
}
restart_service() {
  set_off stopped
  set_on restarted
  echo '5000001 (apache2) S 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 950' >"$W/proc/5000001/stat"
}
freeze_service() { printf 'populated 1\nfrozen %s\n' "$1" >"$group/cgroup.events"; }

state_of() { # UNIT
  case $1 in
    apache2* | k3s* | prometheus* | sbd* | corosync.service | drbd-reactor.service) either stopped inactive active ;;
    "$mark.timer") either timer active inactive ;;
    "$mark"-* | ernstfall-flush*) either hog active inactive ;;
    *) echo inactive ;;
  esac
}
property_of() { # UNIT PROPERTY
  case $2 in
    ActiveState) state_of "$1" ;;
    ActiveEnterTimestamp) echo '2020-01-01 00:00:00 UTC' ;;
    ActiveEnterTimestampMonotonic) echo 1000000 ;;
    CanStop) echo yes ;;
    ControlGroup) echo /system.slice/apache2.service ;;
    FreezerState) echo running ;;
    Id) echo "$1" ;;
    InvocationID) either restarted second first ;;
    LoadState) echo loaded ;;
    MainPID) echo 5000001 ;;
    MemoryMax | MemorySwapMax) either limited 65536 infinity ;;
    NeedDaemonReload) echo no ;;
    Restart) echo always ;;
    RestartUSec) echo 100ms ;;
  esac
}
show_properties() { # -p PROPERTY [--value] [--] UNIT...
  [ "$1" != --value ] || shift
  property=$2
  shift 2
  for unit; do
    case $unit in -*) ;; *) property_of "$unit" "$property" ;; esac
  done
}

answer_systemctl() {
  case $* in
    'show -p NRestarts,'*) printf '%s\n' NRestarts=3 ActiveState=activating ;;
    show*) shift; show_properties "$@" ;;
    *is-active*)
      state=$(state_of "$(last_of "$@")")
      case $* in *-q*) ;; *) echo "$state" ;; esac
      [ "$state" = active ] || return 3 ;;
    is-enabled*) echo enabled ;;
    list-units*ernstfall*) ! has timer || echo "$mark.timer loaded active waiting" ;;
    list-units*--failed*) ;;
    list-units*) echo 'apache2.service loaded active running' ;;
    list-unit-files*.mount) echo 'srv-cloud.mount generated' ;;
    'stop '*"$mark.timer"*) set_off timer ;;
    'stop ernstfall'*) set_off hog ;;
    stop*) set_on stopped; rm "$W/proc/5000001/stat" ;;
    'restart ernstfall'*) ;;
    start* | restart* | kill*) restart_service ;;
    freeze*) freeze_service 1 ;;
    thaw*) freeze_service 0 ;;
    set-property*infinity*) set_off limited ;;
    set-property*)
      set_on limited
      echo 'oom_kill 1' >"$group/../memory.events"
      restart_service ;;
  esac
}
