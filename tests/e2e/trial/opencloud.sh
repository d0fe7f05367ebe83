# opencloud: the cases of trial_test.sh with two real versions: 6.2 in ERNSTFALL_OPENCLOUD, and one that needs the preparation
# of version 7 in ERNSTFALL_NEXT_OPENCLOUD. They build on each other, in this order.
# The lab was installed without certificate checks, and the patch must keep what an installation has.
preparation='cd /srv/cloud/config; rm -f opencloud.config.patch
opencloud init --diff --insecure true --config-path .
[ ! -e opencloud.config.patch ] || patch opencloud.yaml opencloud.config.patch'

need_two_openclouds() {
  [ -e "${ERNSTFALL_OPENCLOUD:-}" ] && [ -e "${ERNSTFALL_NEXT_OPENCLOUD:-}" ] || { say "skipped: no two versions of OpenCloud"; exit 77; }
}
as_user() { # USER PATH CURL-OPTION...: all have the lab's password
  echo "user = $1:$(cat "$files/password")" | "$program" lab exec --lab "$lab" -- curl -K - -fsk -m 30 --resolve cloud.lab.test:443:10.77.0.13 "https://cloud.lab.test$2" "${@:3}"
}
post() { cat >"$work/body"; as_user admin "$1" --json "@$work/body"; }

opencloud_users() {
  local user id space editor=58c63c02-1d89-4572-916a-870abc5a1b7d
  space=$(echo '{"name": "family"}' | post /graph/v1.0/drives | jq -r .id)
  for user in second third; do
    id=$(jq -R --arg user $user '{onPremisesSamAccountName: $user, displayName: $user, passwordProfile: {password: .}}' "$files/password" | post /graph/v1.0/users | jq -r .id)
    check "$user joins the space" post "/graph/v1beta1/drives/$space/root/invite" >/dev/null \
      <<<"{\"recipients\": [{\"objectId\": \"$id\", \"@libre.graph.recipient.type\": \"user\"}], \"roles\": [\"$editor\"]}"
    as_user $user "/dav/files/$user/album" -X MKCOL
    check "$user has files" as_user $user "/dav/files/$user/album/diary-[1-3]" -T "$top/README.md"
    check "and shares one" as_user $user "/dav/spaces/$space/of-$user" -T "$top/README.md"
  done
  push_image "$ERNSTFALL_NEXT_OPENCLOUD"
}
opencloud_unprepared() {
  trial 1 --image "$registry/cloud:2"
  says 'does not start: The service account'
}
opencloud_loses_a_user() {
  trial 1 --image "$registry/cloud:2" --all-users --before-start "$preparation" --before-start 'rm -r "$(ls -d /srv/cloud/data/storage/users/users/*/album | head -n 1)"'
  trial_has '.counts.missing == 4'
  not_recorded diary
}
opencloud_prepared() {
  trial 0 --image "$registry/cloud:2" --all-users --before-start "$preparation"
  trial_has '.counts | .users == 3 and .spaces == 4'
  check "production has no token" test "$(as_user second /auth-app/tokens | jq length)" = 0
}

# Sets $down_ms, from the first failed download to the next good one.
really_switch_to() { # IMAGE COMMAND-BEFORE-START
  local began
  downloads() { as_user second /dav/files/second/album/diary-1 -m 3 | cmp -s - "$top/README.md"; }
  fails() { ! downloads; }
  node load 'kubectl get deployment cloud -o json' </dev/null | jq --arg image "$1" --arg before "$2" \
    '.spec.template.spec |= (.containers[0].image = $image | .initContainers = [.containers[0] | {name: "prepare", image, volumeMounts, command: ["sh", "-ec", $before]}])' |
    node load 'kubectl replace -f -' >/dev/null
  eventually 60 fails || return
  began=$(date +%s%3N)
  eventually 180 downloads || return
  down_ms=$(($(date +%s%3N) - began))
}
opencloud_for_real() {
  local back=fail
  cp "$runs/latest/result.json" "$result"
  check "the real upgrade works" really_switch_to "$registry/cloud:2" "$preparation" || return
  say "downtime: $down_ms ms, and $(jq '.trial.downtime_ms | round' "$result") ms predicted"
  trial_has "$down_ms / .downtime_ms - 1 | fabs <= 1 / 3"
  check "it is the new program" on_node prod 'cmp /var/tmp/opencloud "/proc/$(pgrep -x opencloud)/exe"'
  check "it has migrated" eventually 120 on_node prod 'find /srv/cloud/data/storage/metadata -name state.json | grep .'
  if really_switch_to docker.io/lab/pod:1 true && as_user third /graph/v1.0/me/drives | grep -q family &&
    as_user third /dav/files/third/afterwards -T "$top/README.md"; then back=pass; fi
  trial_has ".rollback == \"$back\""
}
