# Alerts about the nights of Ernstfall, by what `ernstfall night --metrics` writes for the node exporter.
groups:
  - name: ernstfall
    rules:
      - alert: ErnstfallLeftSomething
        expr: ernstfall_night_outcome{outcome="dirty"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: something may still be broken on a node"
          description: ernstfall heal finishes the undo.
      - alert: ErnstfallUsersNotServed
        expr: ernstfall_users_served == 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: the last nightly run found that users are not served"
      - alert: ErnstfallNothingTested
        expr: ernstfall_night_tested == 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the last nightly run tested nothing"
      - alert: ErnstfallScenarioViolated
        expr: ernstfall_scenario_held == 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.scenario }} breaks an expectation"
      - alert: ErnstfallCheckError
        expr: ernstfall_check_errors > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: ernstfall check finds the error {{ $labels.rule }}"
      - alert: ErnstfallSlower
        expr: ernstfall_night_outcome{outcome="slower"} == 1
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: recoveries take longer than they used to"
      - alert: ErnstfallNoNight
        expr: time() - ernstfall_night_end_timestamp_seconds > 2 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: no nightly run for two days"
      - alert: ErnstfallProofIsOld
        expr: time() - ernstfall_scenario_proof_timestamp_seconds > 15 * 86400
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.scenario }} was last proven two weeks ago"
      - alert: ErnstfallHeadroomIsTight
        expr: ernstfall_limit_is_tight == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.resource }} on {{ $labels.node }} is near its limit"
