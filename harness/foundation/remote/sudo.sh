#!/bin/sh
# sudo: runs its arguments as root.
# sudo drops both variables, and some distributions leave /usr/local out of its own PATH.
[ "$(id -u)" = 0 ] || set -- sudo -n -H -- env "SSH_CONNECTION=$SSH_CONNECTION" \
  "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH" "$@";
exec "$@"
