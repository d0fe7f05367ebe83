#!/bin/sh
# kubelet: how little may be left on this node before its kubelet evicts pods or deletes images. Only reads.
. ./kubernetes.sh

# Its arguments, one a line, and its configuration files. Fails where no kubelet is set up.
read_kubelet_settings() (
  find_kubernetes
  arguments=$(grep -lsx kubelet /proc/[0-9]*/comm | while read -r comm; do cat "${comm%/*}/cmdline"; done | tr '\0' ' ')
  [ -n "$kubernetes$arguments" ] || exit 1
  arguments=$(printf '%s\n%s\n' "$arguments" "$kubernetes_settings" | sed -E 's/--([a-z-]+) ([^-])/\1=\2/g; s/ (--)?/\n/g; /^config=/d; s/^kubelet-arg=//')
  printf '%s\n' "distribution=$kubernetes" "data-dir=$kubernetes_data/agent" "$arguments"
  printf '%s\n' /var/lib/kubelet/config.yaml "$kubernetes_data/agent/etc/kubelet.conf.d" "$(echo "$arguments" | sed -nE 's/^config(-dir)?=//p')" |
    while read -r path; do
      if [ -d "$path" ]; then awk 1 "$path"/*.conf; elif [ -n "$path" ]; then awk 1 "$path"; fi
    done 2>/dev/null
  true
)

# For a script that asks for many limits.
remember_kubelet_settings() { known_settings=$(read_kubelet_settings); }
kubelet_settings() { if [ -z "${known_settings+set}" ]; then read_kubelet_settings; else printf %s "$known_settings"; fi; }

# Of several settings the most cautious one counts, whichever the kubelet prefers. `space` is where it first acts, by deleting
# images or evicting pods; `eviction-space` is where it evicts.
kubelet_limit() { # space|eviction-space|inodes|memory TOTAL: in the unit of TOTAL; 0: there is none
  kubelet_settings | tr -d "\"' \r" | tr '{},' '[\n*]' | awk -v what="$1" -v total="$2" '
    function take(value,  amount) {
      amount = value + 0
      if (value ~ /%/) amount = amount == 100 ? 0 : total * amount / 100
      else if (match(value, /[kKMGT]/)) amount *= (value ~ /i/ ? 1024 : 1000) ^ index("KMGT", toupper(substr(value, RSTART, 1)))
      if (amount > limit) limit = amount
    }
    BEGIN { signal = what ~ /space/ ? "fs[.]available" : what == "inodes" ? "fs[.]inodesFree" : "memory[.]available" }
    { sub(/#.*/, "") }
    /^distribution=(k3s|rke2)/ { rancher = 1 }
    /^eviction/ { hard = /^eviction(-hard|Hard)/; counts = hard || /^eviction(-soft=|Soft:)/ }
    hard && /[.](available|inodesFree)[<:]/ { has_hard = 1 }
    counts && match($0, signal "[<:]") { take(substr($0, RSTART + RLENGTH)) }
    what == "space" && sub(/^(image-gc-high-threshold=|imageGCHighThresholdPercent:)/, "") { collects = 1; take((100 - $0) "%") }
    END {
      if (NR && what == "space" && !collects) take("15%")
      if (NR && !has_hard) take(what ~ /space/ ? (rancher ? "5%" : "15%") : rancher ? 0 : what == "inodes" ? "5%" : "100Mi")
      printf "%.0f\n", limit
    }'
}

kubelet_folders() { kubelet_settings | sed -nE 's/^(root|data)-dir=//p' | awk 1; printf '%s\n' /var/lib/kubelet /var/lib/containerd /var/lib/containers; }

kubelet_limit_on() { # MOUNT WHAT TOTAL: the same, if its pods or images lie on that file system
  if kubelet_folders | while read -r path; do stat -L -c %d "$path" 2>/dev/null; done | grep -qx "$(stat -c %d "$1")"; then
    kubelet_limit "$2" "$3"
  else
    echo 0
  fi
}

# For `ready`: its first line of output becomes part of the run's price.
tell_kubelet_limit() { # LEFT LIMIT UNIT
  if [ "$1" -lt "$2" ]; then
    echo "beyond-kubelet-limit leaves $1 $3, and the kubelet wants $2: it may evict pods, delete their images, and take no pods for minutes"
  elif [ "$2" -gt 0 ]; then
    echo "price leaves $1 $3; below $2 the kubelet would evict pods or delete images"
  fi
}

# For `confirm`, which it ends: below its limit, a kubelet may free a little before anybody looks.
confirm_below_kubelet_limit() { # FREE LIMIT UNIT
  [ "$1" -lt "$2" ] || return 1
  echo "$1 $3 are free again, but the kubelet wants $2"
  exit 0
}
