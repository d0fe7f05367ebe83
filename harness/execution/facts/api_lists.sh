#!/bin/sh
# api_lists: the lists for the path to a service in namespace $1.
. ../../foundation/node_scripts/lists.sh

has_key || whole
tell_cluster
tell_namespace "$1"
whole
