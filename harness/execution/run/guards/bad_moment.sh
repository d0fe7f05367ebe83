#!/bin/sh
# bad_moment: names the package manager that is at work here, if any.
. ../../../foundation/node_scripts/checked.sh
. ../../../foundation/node_scripts/packages.sh

package_manager
