#!/bin/sh
# off_volume: finds what runs on the bare folder below a volume, or on another device than DRBD's.

# Adds these block devices to $drbd_devices, and whatever lies on them, such as LVM or LUKS.
add_drbd_devices() { # FOLDER...: below /sys
  for block_folder in "$@"; do
    [ -r "$block_folder/dev" ] || continue
    read -r block_number <"$block_folder/dev"
    drbd_devices="$drbd_devices$block_number "
    add_drbd_devices "$block_folder"/holders/*
  done
}

# Only reads. Fails if the processes cannot be seen. Prints a line for each mount that is wrong:
#   pod|container|unit NAME (process PID) has PLACE on DEVICE instead of the volume VOLUME
# A pod's NAME is its UID, and a container's its short id. Spaces in paths are written \040.
# Only root sees the files that a unit has open on a node without the volume.
off_volume() ( # VOLUME [UNIT...]
  volume=${1%/}
  shift
  # Entering the volume itself could keep it from being unmounted.
  if [ -L "$volume" ]; then
    volume=$(readlink -f "$volume")
  elif cd -P "${volume%/*}/" 2>/dev/null; then
    volume=${PWD%/}/${volume##*/}
  fi
  drbd_devices=' '
  add_drbd_devices /sys/block/drbd*
  export volume drbd_devices units="$*"
  # Unlike awk, grep goes on when a process ends while it is read.
  grep -sH '' /proc/[0-9]*/cgroup | awk '
    function within(path, top) { return top == "/" || index(path "/", top "/") == 1 }
    function is_drbd(number) { return index(ENVIRON["drbd_devices"], " " number " ") }

    # Fills device, root and source by mount point; a later mount hides an earlier one.
    function read_mounts(pid,   file, line, field, i, count) {
      split("", device)
      file = "/proc/" pid "/mountinfo"
      while ((getline line <file) > 0) {
        count = split(line, field, " ")
        for (i = 7; i < count && field[i] != "-"; i++) continue
        device[field[5]] = field[3]
        root[field[5]] = field[4]
        source[field[5]] = field[i + 2]
      }
      close(file)
      return count
    }
    function mount_with_volume(except,   at, best) {
      for (at in device)
        if (at != except && within(volume, at) && length(at) > length(best)) best = at
      return best
    }
    function folder_in(at) {
      if (at == volume) return root[at]
      return (root[at] == "/" ? "" : root[at]) substr(volume, at == "/" ? 1 : length(at) + 1)
    }
    function is_wrong(number, folder) {
      if (is_drbd(number)) return 0
      # The kubelet binds a volume over these folders, so they show only if that mount is gone.
      if (folder ~ /\/pods\/[^\/]*\/(volumes\/kubernetes\.io~local-volume|volume-subpaths)\//)
        return 1
      if (number == bare_device && within(folder, bare_folder)) return 1
      return number == wrong_device && within(folder, wrong_folder)
    }
    function tell(who, pid, place, at) {
      print who, "(process " pid ") has", place, "on", source[at], "instead of the volume", volume
    }
    function tell_mounts(who, pid,   at) {
      for (at in device) {
        # A pod that mounts / sees the mounts that the kubelet has made for other pods.
        if (at ~ /\/pods\/[^\/]*\/volume(s|-subpaths)\//) continue
        if (is_wrong(device[at], root[at])) tell(who, pid, at, at)
      }
    }
    function pod_of(group,   at, part) {
      if (match(group, /pod[0-9a-f][-_0-9a-f]+/)) {
        group = substr(group, RSTART + 3, RLENGTH - 3)
        gsub(/_/, "-", group)
        return "pod " group
      }
      for (at in device)
        if (match(root[at], /\/pods\/[^\/]*\/(etc-hosts|containers\/)/)) {
          split(substr(root[at], RSTART), part, "/")
          return "pod " part[3]
        }
      return ""
    }
    function uses_folder(pid,   command, line, uses) {
      command = "ls -l /proc/" pid "/cwd /proc/" pid "/fd/ 2>/dev/null"
      while ((command | getline line) > 0)
        if (index(line "/", " -> " ENVIRON["volume"] "/")) uses = 1
      close(command)
      return uses
    }
    function look_at_unit(who, pid,   at) {
      # A unit may wait on the standby, as long as it leaves the empty folder alone.
      if (!is_mounted && !uses_folder(pid)) return
      tell_mounts(who, pid)
      at = mount_with_volume()
      if (at != "" && at != volume && is_wrong(device[at], folder_in(at)))
        tell(who, pid, volume, at)
    }

    BEGIN {
      count = split(ENVIRON["volume"], part, "[ ]")
      for (i = 1; i <= count; i++) volume = volume (i > 1 ? "\\" "040" : "") part[i]
      split(ENVIRON["units"], units, " ")
      if (!read_mounts(1)) exit
      below = mount_with_volume(volume)
      bare_device = device[below]
      bare_folder = folder_in(below)
      is_mounted = volume in device
      # Btrfs and ZFS have numbers of their own, which do not tell what lies below.
      if (is_mounted && device[volume] !~ /^0:/ && ENVIRON["drbd_devices"] != " ") {
        wrong_device = device[volume]
        wrong_folder = root[volume]
      }
    }
    {
      pid = $0
      sub(/\/cgroup:.*/, "", pid)
      sub(/.*\//, "", pid)
      group = $0
      sub(/^[^:]*:[^:]*:[^:]*:/, "", group)
      unit = id = ""
      for (i in units)
        if (index(group "/", "/" units[i] "/") || index(group "/", "/" units[i] ".service/"))
          unit = "unit " units[i]
      # Every runtime names a control group after the id; rehearsals and trials do not.
      count = split(group, part, /[^0-9a-f]+/)
      for (i = 1; i <= count; i++)
        if (length(part[i]) == 64 && group !~ /conmon/) id = substr(part[i], 1, 12)
      key = unit id
      # The oldest process stands for all, because its children come and go.
      if (key == "" || (key in first && first[key] < pid + 0)) next
      first[key] = pid + 0
      unit_of[key] = unit
      group_of[key] = group
    }
    END {
      if (!NR) exit 1
      for (key in first) {
        if (!read_mounts(first[key])) continue
        who = unit_of[key] != "" ? unit_of[key] : pod_of(group_of[key])
        if (who == key) look_at_unit(who, first[key])
        else tell_mounts(who != "" ? who : "container " key, first[key])
      }
    }'
)
