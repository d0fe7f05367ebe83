#!/bin/sh
# A durable upload waits until everything that was written before it has crossed the line, and does so several times.

# A quarter of a second of the line.
bytes=$((${line_kib_per_s} * 1024 / 4))
[ $bytes -ge 262144 ] || bytes=262144
settings=/etc/sysctl.d/70-paced-uploads.conf

in_place() { [ -e $settings ]; }

# Not the device's own `max_bytes`: the kernel gives nearly all of that to a new pod, and other writers crawl.
apply() {
  mkdir -p "$kept"
  [ -s "$kept/sysctls" ] || sysctl vm.dirty_ratio vm.dirty_bytes vm.dirty_background_ratio vm.dirty_background_bytes | grep -v ' = 0$' >"$kept/sysctls"
  printf 'vm.dirty_bytes = %s\nvm.dirty_background_bytes = %s\n' $bytes $((bytes / 2)) | put $settings
  on_revert "[ ! -e $settings ] || sysctl -q -p $settings"
  sysctl -q -p $settings
}

undo() {
  [ ! -s "$kept/sysctls" ] || { sysctl -q -p "$kept/sysctls" && rm "$kept/sysctls"; }
  restore_files
}
