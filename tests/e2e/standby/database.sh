# shellcheck shell=bash disable=SC2154 # standby_test.sh sets the variables
# database: the service gets a real PostgreSQL on the volume, which it migrates at each start.

with_database() {
  local node
  for node in prod mirror; do
    check "images on $node" said_by $node 'bash -s' <"$top/tests/e2e/standby/make-images" || exit 1
  done
  plant prod 'install -d -m 700 -o www-data /srv/cloud/db && cd /srv/cloud/db &&
    runuser -u www-data -- /usr/lib/postgresql/*/bin/initdb -N --wal-segsize=1 --no-locale . &&
    echo "host all all 10.42.0.0/16 trust" >pg_hba.conf && sync'
  plant load 'kubectl cordon mirror load'
  said_by load 'kubectl create -f -' <"$top/tests/e2e/standby/database.yaml"
  plant load 'kubectl rollout status statefulset/db &&
    kubectl scale deployment cloud --replicas=0 &&
    kubectl set env deployment/cloud PGHOST=db PGPORT=6432 &&
    kubectl set image deployment/cloud "*=docker.io/lab/with-db:1" &&
    /usr/local/sbin/place-pods default cloud prod'
  check "users are served" eventually 120 is_served && write_cluster_file
}

connections() { said_by prod 'cat /var/log/pods/default_db-0_*/db/* | grep -c "connection rec"'; }
spares_production() { # DESCRIPTION, then as for answers
  local before
  before=$(connections)
  check "$1" answers "${@:2}"
  check "the production database has seen no connection" \
    test "$before" -gt 0 -a "$(connections)" = "$before"
}

database_rehearsal() {
  spares_production "a rehearsal passes" 0 'together with db.*cloud to db:6432' rehearse
}
database_trials() {
  spares_production "a good migration, whose pod can stray" 1 \
    'STOP.*plain commands could cause an outage.*new version works on a copy' try-upgrade --image lab/with-db:2
  spares_production "one that fails" 1 'STOP.*null values' try-upgrade --image lab/with-db:3
}
