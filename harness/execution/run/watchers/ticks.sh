#!/bin/sh
# ticks: an empty line twice a second.
# Starting `sleep` twice a second took a tenth of an emulated node's processor.
ticks() {
  ! command -v perl >/dev/null ||
    exec perl -e '$| = 1; select undef, undef, undef, 0.5 while print "\n"'
  while echo; do sleep 0.5; done
}
