# against_curl: holds the outages of a result.json against $log, the output of curl_client.
# All times are seconds since the run began.

def unix_time: (.[:19] + "Z" | fromdate) + ("0" + .[19:-1] | tonumber);
def rounded: if . == null then . else (. * 10 | round) / 10 end;

def uploads($start):
  $log
  | split("\n")
  | map(split(" ") | select(.[1] == "upload"))
  | map({ok: (.[2] == "ok"), began: (.[3] | tonumber - $start), ended: (.[4] | tonumber - $start)})
  | sort_by(.began);

# The outage may have begun one period before the probe's first failure.
def overlaps($outage):
  .ended * 1000 >= $outage.down_at - $outage.probe_period_ms
  and .began * 1000 <= ($outage.up_at // infinite);

# Whether an upload succeeded in the stretch in which the report says that none could.
def refutes($outage):
  (($outage.upper_ms // $outage.lower_ms) - $outage.lower_ms) as $uncertain_ms
  | .ok
    and $outage.kind == "down"
    and $outage.failed == $outage.sent
    and .began * 1000 > $outage.down_at + $uncertain_ms
    and .ended * 1000 < $outage.down_at + $outage.lower_ms - $uncertain_ms;

def compared($uploads):
  . as $outage
  | ($uploads | map(select((.ok | not) and overlaps($outage)))) as $failed
  | ($uploads | map(select(.ok and .began > ($failed[-1].began // infinite)))) as $later
  | {
      number,
      kind,
      report: [(.down_at, .up_at | values) / 1000 | rounded],
      curl: [$failed[0].began, ($later | map(.ended) | min) | rounded],
      refuted: any($uploads[]; refutes($outage))
    };

. as $run
| uploads(.started | unix_time)
| map(select(.ended * 1000 > ($run.fault.effect_at // 0) and .began < $run.duration_s))
  as $uploads
| ($uploads | map(. as $one | .ok or any($run.outages[]; . as $of | $one | overlaps($of))))
  as $explained
| {
    outages: ($run.outages | map(compared($uploads))),
    # A single failure can fall between two requests of the probes.
    missed_at: [
      range(1; $uploads | length)
      | select(($explained[.] or $explained[. - 1]) | not)
      | $uploads[.].began
    ]
  }
| .agrees = ($uploads != [] and .missed_at == [] and all(.outages[]; .refuted | not))
