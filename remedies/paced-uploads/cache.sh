#!/bin/sh
# A durable upload waits until everything that was written before it has crossed the line, and does so several times.

# A quarter of a second of the line.
bytes=$((${line_kib_per_s} * 1024 / 4))
[ $bytes -ge 262144 ] || bytes=262144
rule=/etc/udev/rules.d/70-paced-uploads.rules
settings=/etc/sysctl.d/70-paced-uploads.conf

in_place() { [ -e $rule ] || [ -e $settings ]; }
volume_cache() { echo "/sys/class/bdi/147:$(drbdadm sh-minor "$resource" | head -n 1)"; }

apply() {
  cache=$(volume_cache)
  if [ -e "$cache/max_bytes" ]; then
    echo "ACTION==\"add\", SUBSYSTEM==\"bdi\", KERNEL==\"${cache##*/}\", ATTR{strict_limit}=\"1\", ATTR{max_bytes}=\"$bytes\"" | put $rule
    udevadm control --reload
    echo 1 >"$cache/strict_limit"
    echo $bytes >"$cache/max_bytes"
  else
    mkdir -p "$kept"
    [ -s "$kept/sysctls" ] || sysctl vm.dirty_ratio vm.dirty_bytes vm.dirty_background_ratio vm.dirty_background_bytes | grep -v ' = 0$' >"$kept/sysctls"
    printf 'vm.dirty_bytes = %s\nvm.dirty_background_bytes = %s\n' $bytes $((bytes / 2)) | put $settings
    sysctl -q -p $settings
  fi
}

undo() {
  cache=$(volume_cache)
  if [ -e $rule ] && [ -e "$cache" ]; then
    echo 100 >"$cache/max_ratio"
    echo 0 >"$cache/strict_limit"
  fi
  [ ! -s "$kept/sysctls" ] || { sysctl -q -p "$kept/sysctls" && rm "$kept/sysctls"; }
  restore_files
}
