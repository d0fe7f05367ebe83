#!/bin/sh
# packages: whether a package manager is at work on this node. Only reads.

package_manager() { # prints its name, if so
  grep -sHxE 'apt|apt-get|aptitude|dpkg|unattended-upgr|dnf|dnf5|dnf-automatic|yum|rpm|zypper|pacman|apk|dkms|mkinitramfs|dracut' /proc/[0-9]*/comm |
    while IFS=: read -r comm program; do
      # This helper always runs, under the same short name.
      grep -qsF unattended-upgrade-shutdown "${comm%/*}/cmdline" || echo "$program"
    done | sed -n 's/^unattended-upgr$/&ades/; 1p'
}
