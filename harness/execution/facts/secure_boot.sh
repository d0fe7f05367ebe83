#!/bin/sh
# secure_boot: whether the next kernel will accept the signature of its DRBD module. It needs kernels.sh.

needs_signed_modules() {
  grep -Eqs '^Y|\[(integrity|confidentiality)\]' /sys/module/module/parameters/sig_enforce /sys/kernel/security/lockdown
}

plain_serials() { tr -d ': \t' | tr A-F a-f | sed 's/^0*//'; }
key_of_module() { modinfo -k "$release" -F sig_key "$1" | tr -d '\n' | plain_serials; }

# A short serial number stands beside its heading, and a long one below it.
enrolled_keys() {
  certificates=$(mokutil --list-enrolled) || return 1
  printf '%s\n' "$certificates" "$(mokutil --db)" |
    sed -n '/Serial Number: *$/{n;p;}; s/.*Serial Number:.*(0x\(.*\))/\1/p' | plain_serials
}

# "RELEASE trusted", "RELEASE unsigned" or "RELEASE not-enrolled"; nothing if that kernel has no DRBD.
module_signature() {
  next=$(next_kernel) || return 1
  release=${next%% *}
  [ -n "${next#* }" ] || return 0
  module=$(modinfo -k "$release" -F filename drbd) || return 1
  case $module in *'(builtin)') echo "$release trusted"; return ;; esac
  [ -n "$(modinfo -k "$release" -F sig_id drbd)" ] || { echo "$release unsigned"; return; }
  signed_with=$(key_of_module drbd)
  [ -n "$signed_with" ] || { echo "modinfo does not tell the key of $module" >&2; return 1; }
  # A kernel has the key of its own modules built in.
  own=$(sed -n '/^kernel\//{s/:.*//p;q;}' "/lib/modules/$release/modules.dep")
  keys=$(key_of_module "/lib/modules/$release/$own")
  [ "$keys" = "$signed_with" ] || keys=$(enrolled_keys) || return 1
  if echo "$keys" | grep -qxF "$signed_with"; then echo "$release trusted"; else echo "$release not-enrolled"; fi
}
