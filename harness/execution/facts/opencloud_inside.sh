#!/bin/sh
# opencloud_inside: fetches the page $1 as OpenCloud on this node would, for at most $2 seconds.
# OpenCloud checks each user's token with its login provider, which it may know by other names and
# routes than this node does. The request has no credentials, so the certificate is not verified.
. ../../foundation/node_scripts/sections.sh

# Runs in a mount namespace of its own, so the node keeps its files. Prints "STATUS EXIT-CODE".
as_the_service=$(cat <<'EOF'
set -e
root=/proc/$1/root
if tr '\0' '\n' <"/proc/$1/environ" | grep -qiE '^https?_proxy=.'; then
  echo 'OpenCloud uses a proxy' >&2
  exit 1
fi
mount -t tmpfs names /dev/shm
for name in hosts resolv.conf; do
  if [ -e "$root/etc/$name" ]; then cat "$root/etc/$name"; fi >"/dev/shm/$name"
done
# A container does not have the node's other sources of names.
[ "$root/etc/nsswitch.conf" -ef /etc/nsswitch.conf ] || echo 'hosts: files dns' >/dev/shm/nsswitch.conf
for copy in /dev/shm/*; do
  [ ! -e "/etc/${copy##*/}" ] || mount --bind "$copy" "/etc/${copy##*/}"
done
code=0
status=$(nsenter --target "$1" --net curl -q --silent --insecure --globoff --noproxy '*' \
  --max-time "$3" --output /dev/null --write-out '%{http_code}' -- "$2") || code=$?
echo "$status $code"
EOF
)

# A rehearsal's copy of the service has no network on purpose.
service_process() {
  for name in $(command grep -ls '^opencloud' /proc/[0-9]*/comm); do
    process=${name%/comm}
    command grep -qs ernstfall- "$process/cgroup" || { echo "${process#/proc/}"; return; }
  done
}

pid=$(service_process)
[ -z "$pid" ] || tell answer $sudo unshare --mount sh -c "$as_the_service" sh "$pid" "$1" "$2"
whole
