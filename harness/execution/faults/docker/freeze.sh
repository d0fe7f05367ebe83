#!/bin/sh
# freeze: every process of a container stands still, except ours.
. ./stopper.sh

is_target() { true; }
ready() { can_stop; }
apply() { stop_targets; }
