#!/bin/sh
# error: sees that reads of the device fail.
. ./mapper.sh

# $5: seconds without errors, $6: seconds with them
confirm() {
  find_name || no "$device is not there"
  reads=0 errors=0 end=$(($(date +%s) + $5 + $6 + 1))
  while [ "$(date +%s)" -le $end ] && [ $errors -lt 3 ]; do
    reads=$((reads + 1))
    case $(read_once 10) in *'Input/output error'*) errors=$((errors + 1)) ;; esac
  done
  [ $errors -gt 0 ] || no "none of $reads reads failed"
  say "$errors of $reads reads failed: input/output error"
}
