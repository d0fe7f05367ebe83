# storage: cases of rehearsal_test.sh on other file systems, LUKS and LVM. They need topologies/storage.yaml.
# shellcheck disable=SC2016 # nodes expand their own commands

file_system() { # TYPE [DEVICE]
  plant prod "cp -aT /srv/cloud /root/cloud && systemctl stop srv-cloud.mount && wipefs -a /dev/drbd0 && ${prepare:-:} && mkfs.$1 ${2:-/dev/drbd0} &&
    sed -i 's|^Type=.*|Type=$1|; s|^What=.*|What=${2:-/dev/drbd0}|' /etc/systemd/system/srv-cloud.mount && systemctl daemon-reload &&
    mount ${2:-/dev/drbd0} /srv/cloud && cp -aT /root/cloud /srv/cloud && systemctl start apache2"
  could_take_over
  says "$1 mounted.*in use are equal"
}
# After file_system, and by its content, since each file system has its own tools.
finds_altered_file() { # [PATTERN]
  plant prod 'yes "an old photo" | head -c 64K >/srv/cloud/photo; sync'
  plant mirror 'blockdev --flushbufs /dev/mapper/data; at=$(grep -abom 1 "an old photo" /dev/mapper/data | head -n 1 | cut -d : -f 1) &&
    dd if=/dev/urandom of=/dev/mapper/data bs=512 count=1 oflag=direct seek=$((at / 512))'
  rehearse 1
  says "differ ${1:-in /srv/cloud/photo}"
}
# On btrfs the kernel would refuse the real volume while a copy with the same id is mounted.
has_another_id() {
  local uuid
  uuid=$("$program" lab ssh prod --lab "$lab" -- findmnt -n -o UUID /srv/cloud)
  in_the_middle
  check "mirror's kernel and udev do not know $uuid" not_seen mirror \
    "udevadm trigger -s block; udevadm settle; [ -z '$uuid' ] || ls -l /sys/fs/btrfs /dev/disk/by-uuid | grep -v dm-0 | grep $uuid"
  go_on
}
luks() {
  for node in prod mirror; do plant $node 'echo test-key >/etc/cloud.key; echo "cloud /dev/drbd0 /etc/cloud.key noauto" >/etc/crypttab'; done
  prepare='cryptsetup -q luksFormat --pbkdf pbkdf2 --pbkdf-force-iterations 1000 /dev/drbd0 /etc/cloud.key &&
    cryptsetup open --key-file /etc/cloud.key /dev/drbd0 cloud' file_system ext4 /dev/mapper/cloud
  has_another_id
  plant mirror 'echo old-key >/etc/cloud.key'
  rehearse 1
  says 'cloud.key does not unlock it'
}
lvm() { # thick | thin
  local volume='-L 400M vg'
  [ "$1" = thick ] || volume='-L 900M -V 400M --thinpool vg/pool'
  plant mirror "modprobe loop; truncate -s 1G /root/pv && vgcreate vg \$(losetup -f --show /root/pv) && lvcreate -n data $volume &&
    drbdadm down r0 && sed -i s,/dev/mapper/data,/dev/vg/data, /etc/drbd.d/r0.res && drbdadm create-md r0 && drbdadm up r0"
  eventually 180 is_standby_again
  plant mirror 'dmesg >/run/dmesg-before'
  could_take_over
  never_paused
  check "LVM's link is still there" on_node mirror '[ -b /dev/vg/data ]'
}
