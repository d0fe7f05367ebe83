# shellcheck shell=sh
# The flush proxy reads the service's answers, so they must come without TLS.

# shellcheck disable=SC2034 # for the scripts that read this file
proxy_port=19200
otherwise="or use mount options with: ernstfall plan --set durable_by=mount"

need_plain_http() { # WHO ADDRESS...: one of the addresses must answer
  who=$1
  shift
  for address; do
    ! curl -fs -m 10 -o /dev/null --noproxy '*' -H "Host: $service_host" "http://$address:$service_port$health" || return 0
  done
  die "$who does not answer $health without TLS on port $service_port; name its port with --set service_port=PORT (OpenCloud needs PROXY_TLS=false), $otherwise"
}
