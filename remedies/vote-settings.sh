# shellcheck shell=sh
# Whether Corosync has the settings of today's step third-vote. The steps and `ernstfall check` share this test.

# The vote has to last until a new membership has formed. Without a value, consensus is 1.2 times the token timeout.
has_current_third_vote() {
  awk '{of[$1] = $2}
    END {
      membership_ms = of["token:"] + (of["consensus:"] ? of["consensus:"] : 1.2 * of["token:"])
      exit !(of["tls:"] == "required" && of["knet_pong_count:"] && of["sync_timeout:"] > membership_ms)
    }' /etc/corosync/corosync.conf 2>/dev/null
}
