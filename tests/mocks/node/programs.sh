#!/bin/sh
# programs: what the system's programs answer on the made-up node. Their state is in files of $W.
# $SCRIPT and $STEP say what is running. A program that is not listed here is not installed.

mark=ernstfall-0123abcd
keep=$W/run/ernstfall/0123abcd
group=$W/sys/fs/cgroup/system.slice/apache2.service
has() { [ -e "$W/is/$1" ]; }
set_on() { : >"$W/is/$1"; }
set_off() { rm -f "$W/is/$1"; }
either() { if has "$1"; then echo "$2"; else echo "$3"; fi; } # STATE THEN ELSE
complain() { # STATUS WORDS
  echo "$2" >&2
  exit "$1"
}
last_of() { for last; do :; done; echo "$last"; }
advance_clock() {
  read -r now <"$W/now"
  ticks=$((now % 1000000))
  echo $((now + 1)) >"$W/now"
}

# shellcheck source=storage.sh
. "$MOCKS/storage.sh"
# shellcheck source=systemd.sh
. "$MOCKS/systemd.sh"

answer() { # PROGRAM WORD...
  program=$1
  shift
  case $program in
    sleep) advance_clock; pass_time ;;
    date) advance_clock; case " $*" in *' -d '*) date "$@" ;; *) date -d "@$now" "$@" ;; esac ;;
    id) echo 0 ;;
    nproc) echo 2 ;;
    hostname | uname) echo prod ;;
    mktemp) mkdir -p "$W/tmp/made" && echo "$W/tmp/made" ;;
    pidof) echo 5000002 ;;
    pgrep) return 1 ;;
    ps) echo apache2.service ;;
    dmesg) ! has hog || echo '[1.0] Out of memory: Killed process 7 (apache2) total-vm:1kB' ;;
    prlimit) set_file_limit "${3#*=}" ;;
    perl) answer_perl "$@" ;;
    bash) ! has rules ;;
    ping) ! has rules && echo "64 bytes from 192.0.2.2: time=$(either queue 900 1) ms" ;;
    ip) answer_ip "$@" ;;
    ss) answer_ss "$@" ;;
    nft) answer_nft "$@" ;;
    tc) answer_tc "$@" ;;
    kubectl) answer_kubectl "$@" ;;
    ctr) printf '%s\n' '"env": [' '  "WORD=secret"' ']' ;;
    modprobe) case $1 in ifb) mkdir "$W/sys/module/ifb" ;; -r) rmdir "$W/sys/module/ifb" ;; esac ;;
    modinfo) echo 8.4.11 ;;
    dpkg-query) printf 'installed libc6\t2.36\n' ;;
    apt-config) echo 'Unattended-Upgrade::Automatic-Reboot "false";' ;;
    corosync-cmapctl) echo 'runtime.config.totem.token (u32) = 3000' ;;
    logger | nsenter | renice | stress-ng | sync | udevadm) ;;
    systemctl | systemd-* | journalctl | timedatectl) answer_systemd "$@" ;;
    *) answer_storage "$@" ;;
  esac
}

pass_time() {
  ! has busy || echo "0 0 0 0 0 0 ${ticks}000 0" >"$W/sys/block/drbd0/stat"
  echo "cpu $((ticks * 100)) 0 0 0 0 0 0 0" >"$W/proc/stat"
  echo "$((ticks * 50)) 0 0 0 0 0 0 0 0 $((ticks * 2000)) 0" >"$W/sys/dev/block/254:1/stat"
}
set_file_limit() { echo "Max open files ${1%:*} ${1#*:} files" >"$W/proc/5000001/limits"; }

answer_perl() {
  case $SCRIPT:$* in
    clock_*' now') echo "1 1 $(cat "$W/tick") 0" ;;
    clock_*' tick '*) last_of "$@" >"$W/tick" ;;
    clock_*' rate '*) echo $((($(cat "$W/tick") - 10000) * 100)) ;;
    clock_*' owed') either stepped 30000000 0 ;;
    clock_*' step -'*) set_off stepped ;;
    clock_*) set_on stepped ;;
    dying:*) perl "$@" ;;
    inodes:*unlink*) echo 'No space left on device' ;;
    inodes:*) set_on full ;;
    processes:*) echo '3 Resource temporarily unavailable' ;;
    corrupt:*'print ~'*) cat >/dev/null; head -c 8192 /dev/zero | tr '\0' x ;;
    corrupt:*'$same'*) grep -q . && if [ "$STEP" = confirm ]; then echo 8; else echo 0; fi ;;
    corrupt:*'%is'*) echo right ;;
    shape:*) cat >/dev/null; printf '%s\n' 'arrived 1 whole' 'arrived 2 whole' &&
      printf '%s damaged\n' 'out 2' 'out 1' 'in 2' 'in 1' ;;
  esac
}

answer_ip() {
  case $* in
    'link add '*) mkdir "$W/sys/class/net/$3" && set_on queue ;;
    *'type ifb') ! has queue || echo '3: ef0123abcdo: <UP>' ;;
    *'type vlan' | '-6 '* | 'netns list' | 'link set '*) ;;
    '-o link show'*) for link in "$W"/sys/class/net/*; do echo "1: ${link##*/}: <UP> mtu 1500"; done ;;
    '-o route show default') echo 'default via 192.0.2.254 dev eth0' ;;
    '-o route get '*) echo "$4 dev eth0 src 192.0.2.1" ;;
    '-o addr show'*) echo '2: eth0 inet 192.0.2.1/24 scope global eth0' ;;
    'link del '*) rmdir "$W/sys/class/net/$3" && set_off queue ;;
  esac
}
answer_ss() {
  case $* in
    -Htn*) has cut || has down || echo '0 0 192.0.2.1:7789 192.0.2.2:40000' ;;
    *) has stopped || echo 'LISTEN 0 511 *:80 *:* users:(("apache2",pid=5000001,fd=4))' ;;
  esac
}
answer_nft() {
  case $* in
    '-c -f -') cat >/dev/null; ! has old-kernel || complain 1 'Error: Operation not supported' ;;
    '-f '*) set_on rules; set_on table ;;
    'list table '*) has table && echo 'counter packets 5 bytes 420 drop' ;;
    *list*) ! has table || echo 'table inet ernstfall_0123abcd' ;;
    'delete table '*) set_off rules; set_off table ;;
  esac
}
answer_tc() {
  case $* in
    '-batch '[!-]*) set_on rules ;;
    -force*) set_off rules ;;
    '-s qdisc '*)
      advance_clock
      echo 'qdisc netem 1: root'
      echo " Sent 1 bytes 900 pkt (dropped 900, overlimits $((ticks * 100)) requeues 0)"
      return ;;
  esac
  perl "$LIB/tc.pl" "$@"
}
answer_kubectl() {
  case $* in
    *'get lease'*) date -u -d "@$(cat "$W/now")" +%FT%TZ ;;
    *'jsonpath={range'*) echo 'Node {"metadata":{"name":"prod"}}' ;;
    *containerID*) printf 'containerd://%064d\n' 7 ;;
    *'/apis') echo '{"kind":"APIGroupList","groups":["traefik.io/v1alpha1"]}' ;;
    *' create '*) cat >/dev/null ;;
    *--all-namespaces*--selector*) ;;
    *nodes,deployments*) echo 'Node <none> prod True <none> <none> <none> <none> <none> <none>' ;;
    *'-o name'* | *'jsonpath={.items'* | *'patch daemonset'*) echo u1 ;;
    *) perl "$LIB/kubectl.pl" "$@" ;;
  esac
}
