#!/bin/sh
# bad_moment: names the package manager that is at work here, if any.
. ../../faults/packages.sh

package_manager
