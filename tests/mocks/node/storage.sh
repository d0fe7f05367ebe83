#!/bin/sh
# storage: the made-up node's file system /srv/cloud, its device-mapper, LVM and DRBD.
# shellcheck disable=SC2154 # programs.sh sets the variables

answer_storage() {
  case $program in
    stat) answer_stat "$@" ;;
    df) echo "/dev/drbd0 1000 10 990 1% $W/srv/cloud" ;;
    dd) answer_dd "$@" ;;
    setpriv | chroot) case $* in *' dd '*) complain 1 'dd: No space left on device' ;; esac ;;
    fallocate) : >"$(last_of "$@")"; set_on full ;;
    mountpoint) case $1 in -d) echo 147:0 ;; -q) ;; *) echo "$1 is a mountpoint" ;; esac ;;
    mount) remount "$@" ;;
    umount) rm -rf "$(last_of "$@")"/changes ;;
    findmnt) answer_findmnt "$@" ;;
    lsblk) case $* in *KNAME*) echo drbd0 ;; *) echo 8:1 ;; esac ;;
    blkid) case $* in *export*) echo TYPE=ext4 ;; *) echo ext4 ;; esac ;;
    blockdev) [ "$1" = --flushbufs ] || echo 2048 ;;
    losetup) [ "$1" = -d ] || echo "$W/dev/loop0" ;;
    dmsetup) [ "$1" != --noudevsync ] || shift; answer_dmsetup "$@" ;;
    lv* | vgs) answer_lvm "$@" ;;
    drbdadm) answer_drbdadm "$@" ;;
    drbdsetup) answer_drbdsetup "$@" ;;
    blkdiscard | e2fsck | fsfreeze | truncate) ;;
    *) complain 127 "$program: the made-up node has no answer" ;;
  esac
}

answer_stat() {
  free=$(either full 0 100000)
  case $* in
    '-f -c '*)
      echo "$3" | sed "s/%[adf]/$free/g; s/%[bc]/200000/g; s/%S/4096/g" ;;
    *%t:%T*) echo fe:1 ;;
    *' %t '*) echo fe ;;
    *' %T '*) echo 1 ;;
    '-c %Y '*/now) either stepped 30 0 ;;
    '-c %Y '* | '-c %y '*) echo 0 ;;
    *%W*) echo "1 0 0 $W/proc/4999999/fd/8" ;;
    *) stat "$@" ;;
  esac
}
answer_dd() {
  case $SCRIPT:$STEP:$* in
    error:confirm:*) complain 1 'dd: Input/output error' ;;
    slow:*) echo '4096 bytes copied, 9.0 s' >&2 ;;
    thin_full:apply:*) set_on full ;;
    thin_full:confirm:*) complain 1 'dd: No space left on device' ;;
    corrupt:*:if=*/before*) ;;
    corrupt:*:if=*of=*) ;;
    corrupt:*:if=*) head -c 4095 /dev/zero | tr '\0' y ;;
    second_primary:apply:*) echo block >"$keep/block" ;;
  esac
}
remount() {
  case $* in
    *remount,ro*) sed -i 's/ext4 rw,drbd/ext4 ro,drbd/' "$W/proc/mounts" ;;
    *remount*) sed -i 's/ext4 ro,drbd/ext4 rw,drbd/' "$W/proc/mounts" ;;
  esac
}
answer_findmnt() {
  case $* in
    *MAJ:MIN,TARGET*) echo "147:0 $W/srv/cloud" ;;
    *--source*) has copy-mounted && echo "$W/run/$mark/copy" ;;
    *--mountpoint*) echo "$W/dev/drbd0" ;;
    *) echo "$W/dev/sda1" ;;
  esac
}

# A device is a file that holds its table.
answer_dmsetup() {
  verb=$1 device=$(last_of "$@")
  case $verb in
    targets) printf '%s\n' 'delay v1' 'error v1' 'flakey v1'; return ;;
    ls) ls "$W/dev/mapper"; return ;;
    create) cat >"$W/dev/mapper/$2"; return ;;
    load) cat "${3:--}" >"$W/dev/mapper/$2"; return ;;
  esac
  case $device in table | thin-pool) echo 'data: 0 2048 linear 8:2 0'; return ;; esac
  [ "$device" != --inactive ] || return 0
  table=$W/dev/mapper/${device##*/}
  [ -e "$table" ] || complain 1 'Device does not exist.'
  case $* in
    info*' -o '*) device_field "$5" ;;
    info*) echo "Name: $device" ;;
    'table --inactive'*) ;;
    status*thin-pool*)
      echo "0 1 thin-pool 1 1/1000 $(either full 100 10)/100 - rw no error_if_no_space -" ;;
    status*) echo '0 2048 snapshot 0/100 0' ;;
    table*) cat "$table" ;;
    suspend*) set_on suspended ;;
    resume*) set_off suspended ;;
    remove*) rm "$table" ;;
  esac
}
device_field() {
  case $1 in
    name) echo "${device##*/}" ;;
    major) echo 254 ;;
    minor | open) echo 1 ;;
    major,minor) echo 254:1 ;;
    suspended) either suspended Suspended Active ;;
    tables_loaded) echo Live ;;
    suspended,tables_loaded) echo Active:Live ;;
  esac
}
answer_lvm() {
  case $program:$* in
    lvcreate:*) set_on volume ;;
    lvremove:*) set_off volume; set_off full ;;
    lvmconfig:*) echo thin_pool_autoextend_threshold=100 ;;
    vgs:*) echo 0 ;;
    *segtype*) echo 'vg0 pool thin-pool' ;;
    *vg_name,pool_lv*) echo vg0/pool ;;
    *lv_name="$mark"*) ! has volume || echo vg0 ;;
    *data_percent*) either full 100.00 10.00 ;;
  esac
}

answer_drbdadm() {
  case $* in
    --version) echo DRBDADM_VERSION=9.22.0 ;;
    sh-resources) echo r0 ;;
    sh-dev*) echo "$W/dev/drbd0" ;;
    sh-ll-dev*) echo "$W/dev/mapper/data" ;;
    dstate*) echo UpToDate/UpToDate ;;
    get-gi*) echo 0123456789ABCDEF:0:0:0 ;;
    *dump*) echo 'resource r0 { }' ;;
    adjust* | connect*) for state in cut down detached outdated; do set_off $state; done ;;
    disconnect*) set_on cut ;;
    down*) set_on down ;;
    detach*) set_on detached ;;
    outdate*) set_on outdated ;;
    pause-sync*) set_on paused ;;
    resume-sync*) set_off paused ;;
    secondary*) set_off primary; set_off outdated ;;
    'primary --force'*) set_on primary ;;
    primary*)
      ! has outdated || complain 17 'r0: State change failed: Need access to UpToDate data'
      set_on primary ;;
  esac
}
answer_drbdsetup() {
  case $* in
    disconnect*) set_on cut ;;
    show*--json*) printf '%s\n' '"quorum": "majority",' '"on-no-quorum": "io-error",' ;;
    show*) printf '%s\n' "protocol $(either asynchronous A C);" 'address ipv4 192.0.2.1:7789;' ;;
    events2*)
      has down || drbd_objects | sed 's/^/exists /'
      echo 'exists -' ;;
  esac
}
drbd_objects() {
  disk=$(either detached Diskless "$(either outdated Outdated UpToDate)")
  echo "resource name:r0 role:$(either primary Primary Secondary) suspended:no"
  echo "connection name:r0 connection:$(either cut StandAlone Connected) role:Primary"
  echo "device name:r0 volume:0 minor:0 disk:$disk quorum:$(either cut no yes)"
  echo 'peer-device name:r0 peer-node-id:1 volume:0 replication:Established' \
    "peer-disk:UpToDate peer-client:no resync-suspended:$(either paused user no)"
}
