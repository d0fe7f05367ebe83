#!/bin/sh
# holders: the processes that keep a volume from being unmounted.

with_open_files() { # PLACE
  answers_up_to 1 find /proc/[0-9]*/cwd /proc/[0-9]*/fd -maxdepth 1 \
    \( -lname "$1" -o -lname "$1/*" \) | cut -d / -f 3 | sort -u
}

# A container has the volume at a path of its own, where its open files do not show the place.
with_own_mount() { # DEVICE
  grep -sHF " $1 " /proc/self/mountinfo /proc/[0-9]*/mountinfo |
    awk '{split($1, path, "/")} path[3] == "self" {usual[$4, $5]} !(($4, $5) in usual) {print path[3]}'
}

# The runbook has steps for pods, for root's containers and for plain units.
is_managed() { # CGROUP
  case $1 in
    /user.slice/* | */cron*.service* | */supervisor* | */ssh.service | */sshd.service) false ;;
    *kubepods* | /docker/* | */docker-* | *libpod* | /system.slice/*.service* | / | '') ;;
    *) false ;;
  esac
}

# "/srv/cloud postgres (user anna, libpod-1f.scope)", once for each control group.
unmanaged_holders() { # DEVICE PLACE
  seen=' '
  for pid in $({ with_open_files "$2"; with_own_mount "$1"; } | sort -un); do
    group=$(sed -nE 's/^(0:|[0-9]+:name=systemd)://p' "/proc/$pid/cgroup" | head -n 1)
    ! is_managed "$group" || continue
    case $seen in *" $group "*) continue ;; esac
    seen="$seen$group "
    read -r program <"/proc/$pid/comm" || continue
    group=${group%/container}
    printf '%s %s (user %s, %.40s)\n' "$2" "$program" "$(stat -c %U "/proc/$pid")" "${group##*/}"
  done
}
