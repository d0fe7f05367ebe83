#!/bin/sh
# no_active_job: succeeds once the CronJob $0 in the namespace $1 runs no job.
# shellcheck disable=SC1083 # the braces are kubectl's
active=$(kubectl get "$0" --namespace "$1" -o jsonpath={.status.active}) &&
  [ -z "$active" ]
