#!/bin/sh
# verify_steps: has each step of `plan` compare its files and test its conditions. They only read.
. ../../foundation/node_scripts/sections.sh

# One whole command, so that sudo can allow exactly this one.
verify_steps() {
  $sudo find /var/lib/ernstfall-remedies -mindepth 3 -maxdepth 3 -name script -user root \
    -exec sh {} verify ';'
}

tell steps verify_steps
whole
