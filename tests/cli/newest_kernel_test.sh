#!/usr/bin/env bash
# newest_kernel_test: a new user gets the kernel of Debian unstable today. A developer's cache would hide it if not.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
PATH=$PATH:/usr/sbin:/sbin XDG_CACHE_HOME=$work "$top/lab/kernels/ensure-kernel" uml
if compgen -G "$work/ernstfall/kernels/*.instead" >/dev/null; then
  tail -n 20 "$work"/ernstfall/kernels/*.log
  echo "FAILED: new users get a fallback kernel"
  exit 1
fi
