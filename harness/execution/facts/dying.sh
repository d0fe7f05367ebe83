#!/bin/sh
# dying: whether the service keeps ending on this node, and why. It is asked only in an outage.
# $1 is systemd, docker, podman or pods, $2 the volume, and the rest are the units or containers.
# Of pods, the API counts the restarts, and the rest are the ids of containers that have ended.
. ../../foundation/node_scripts/containerd.sh
. ../../foundation/node_scripts/engines.sh
. ./opencloud_damage.sh

manager=$1 volume=$2
shift 2
# Docker waits for up to a minute between two starts.
steady_after_s=120

reason_pl=$(cat <<'EOF'
. ../../foundation/node_scripts/reason.pl
EOF
)
quotable_pl=$(cat <<'EOF'
. ../../foundation/node_scripts/quotable.pl
EOF
)

# Each of these two prints 0 for a part that has run steadily since.
restarts_of_unit() {
  read -r uptime_s _ </proc/uptime || return
  must_say systemctl show -p NRestarts,ActiveState,ActiveEnterTimestampMonotonic -- "$1" |
    awk -F = -v since_s="$((${uptime_s%.*} - steady_after_s))" '
      {of[$1] = $2}
      END {
        state = of["ActiveState"]
        is_steady = state == "active" && of["ActiveEnterTimestampMonotonic"] / 1e6 < since_s
        print is_steady || state == "inactive" ? 0 : of["NRestarts"] + 0
      }'
}
restarts_of_container() {
  shown=$(must_say ask_engine "$manager" container inspect \
    --format '{{.RestartCount}} {{json .State.StartedAt}}' -- "$1" | tr -d '"')
  started_s=$(must_say date -d "${shown#* }" +%s) && now_s=$(must_say date +%s) || return
  if [ $((now_s - started_s)) -lt $steady_after_s ]; then echo "${shown%% *}"; else echo 0; fi
}

environment_of_unit() {
  systemctl show --value -p Environment -- "$1" |
    must perl -ne 'print "$_\n" for /"[^"]*"|\S+/g'
  systemctl show --value -p EnvironmentFiles -- "$1" | while read -r line; do
    [ -z "$line" ] || must_unless 'No such file' $sudo cat -- "${line% (*}"
  done
}
environment_of_container() {
  must ask_engine "$manager" container inspect \
    --format '{{range .Config.Env}}{{println .}}{{end}}' -- "$1"
}
# containerd keeps what the container was given, with the values of its Secrets.
environment_of_pod() {
  find_kubernetes
  ctr=$(PATH=$(runtime_path) && command -v ctr) || ctr=ctr
  # shellcheck disable=SC2016 # the variables are perl's
  must ask_engine "$ctr" --address "$(containerd_socket)" --namespace k8s.io \
    containers info --spec "$1" |
    must_say perl -CO -0777 -ne '
      my ($list) = /"env": \[\n(.*?)\n\s*\]/s or exit 1;
      my %special = (n => "\n=", r => "\r", t => "\t");
      utf8::decode($list);
      for my $variable ($list =~ /^\s*"(.*)",?$/mg) {
        $variable =~ s{\\(?:u(....)|(.))}{defined $1 ? chr hex $1 : $special{$2} // $2}ge;
        print "$variable\n";
      }'
}

log_of_unit() { must $sudo journalctl -q -b -o cat -n 500 --unit "$1"; }
log_of_container() { must ask_engine "$manager" logs --tail 500 -- "$1" 2>&1; }
# The kubelet puts the time, the stream and a flag before each line.
log_of_pod() { must ask_engine tail -n 500 -- /var/log/containers/*-"$1".log | cut -d ' ' -f 4-; }

case $manager in
  systemd) kind=unit ;;
  pods) kind=pod ;;
  *) kind=container ;;
esac

# "NAME COUNT"
restarts() {
  for part; do
    count=$("restarts_of_$kind" "$part") && [ -n "$count" ] || return 1
    echo "$part $count"
  done
}
# If the environment cannot be read, the section is unknown, so no secret is quoted unmasked.
last_words() { # NAME
  ERNSTFALL_ENVIRONMENT=$("environment_of_$kind" "$1")
  export ERNSTFALL_ENVIRONMENT
  "log_of_$kind" "$1" | must perl -e "$reason_pl" /dev/stdin /dev/null |
    must perl -e "$quotable_pl" /dev/null
}

[ "$manager" = pods ] || tell restarts restarts "$@"
for name; do tell "last-words-$name" last_words "$name"; done
[ -z "$volume" ] || tell damaged-files zeroed_event_state "$volume"
whole
