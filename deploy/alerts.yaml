# Alert rules for Prometheus 2.42 or later; docs/reference/metrics.md explains them.
# They fit logdiff watch, and also runs that write their metrics with --metrics.
groups:
  - name: logdiff
    rules:
      # keep_firing_for holds a page while the exporter restarts.
      - alert: KafkaReplicaIsWrong
        expr: sum by (run, cluster_id, replica) (logdiff_findings{severity="error"}) > 0
        keep_firing_for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The replicas of a partition disagree, so consumers can read wrong records. The report has the proof and the repair."
      - alert: KafkaBrokerIsAboutToMissTombstones
        expr: logdiff_risk_seconds_left and on (run, broker) logdiff_risk_outages{stage=~"due|overdue"}
        keep_firing_for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Broker {{ $labels.broker }} has {{ $value | humanizeDuration }} left. Start it, or pause compaction as logdiff risk --metadata-only says."
      - alert: KafkaReplicaHasStuckTransaction
        expr: logdiff_risk_stuck_transactions > 0
        keep_firing_for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A transaction in {{ $labels.topic }} is open on broker {{ $labels.broker }}, and has ended on another. Do not abort it: compare the replicas."
      - alert: KafkaTransactionIsStuck
        expr: logdiff_txns_stuck_records
        labels: {severity: critical}
        annotations:
          summary: "A transaction holds back read_committed consumers, and will not end by itself. Run logdiff txns --open."

      # With a state file, the next two rules decide whether a missing replica or verdict matters.
      - alert: KafkaReplicasNotAllCompared
        expr: >-
          logdiff_exit_status == 2 or logdiff_failures > 0
          or ((logdiff_exit_status == 3 or logdiff_replicas_not_compared > 0) unless on (run) logdiff_state_partitions)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The last comparison failed, or could not read every replica. Its report says why."
      - alert: KafkaPartitionsHaveNoVerdict
        expr: sum by (run, cluster_id) (logdiff_state_partitions{standing!~"consistent|inconsistent|outdated|never-compared"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have no current verdict. The report says why: a broker is down, a permission is missing, or --budget is too small."
      # A new topic, a new replica or an election waits for the next daily comparison.
      - alert: KafkaPartitionsWaitForComparison
        expr: sum by (run, cluster_id) (logdiff_state_partitions{standing=~"outdated|never-compared"}) > 0
        for: 36h
        labels: {severity: warning}
        annotations:
          summary: "Partitions have waited for a comparison for more than a day. Unless a broker is down, raise --budget."
      - alert: KafkaCompactionIsStillPaused
        expr: logdiff_risk_paused_topics > 0 unless on (run) logdiff_risk_outages{stage=~"paused|paused-late"}
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "Compaction of {{ $value }} topics is paused, and their logs grow. logdiff risk --metadata-only shows how to resume it."
      - alert: KafkaTransactionTimedOut
        expr: logdiff_txns_last_run_timestamp_seconds - on (run) group_right logdiff_txns_last_timeout_timestamp_seconds < 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "A coordinator has aborted a transaction after its timeout. Run logdiff txns."

      # These two cover all commands other than the comparison.
      - alert: LogdiffFoundAnError
        expr: count by (run) ({__name__=~"logdiff_.+_exit_status"} == 1)
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} has found an error. Read its report."
      - alert: LogdiffRunHasNoVerdict
        expr: count by (run) ({__name__=~"logdiff_.+_exit_status"} >= 2)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} fails, or cannot examine everything. Read its report."

      - alert: LogdiffMetricsAreAbsent
        expr: >-
          group by (run) (last_over_time(logdiff_risk_last_run_timestamp_seconds[7d]))
          unless on (run) logdiff_risk_last_run_timestamp_seconds
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The metrics of {{ $labels.run }} are gone, so no other alert can fire for that cluster."
      - alert: LogdiffDoesNotObserve
        expr: time() - logdiff_risk_last_run_timestamp_seconds > 15 * 60 and on (run) logdiff_risk_observed_partitions
        labels: {severity: critical}
        annotations:
          summary: "The ISRs have not been observed for 15 minutes, so no warning can come before a loss."
      - alert: LogdiffCannotObserve
        expr: logdiff_risk_exit_status == 2 and on (run) logdiff_watch_start_timestamp_seconds
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "The observations of {{ $labels.run }} fail, so no warning can come before a loss. The status page says why."
      # This also fires if Prometheus has never seen logdiff, but not during watch's first comparison.
      - alert: LogdiffHasNotRun
        expr: >-
          time() - logdiff_last_run_timestamp_seconds > 36 * 3600
          or (absent(logdiff_last_run_timestamp_seconds) unless on () time() - logdiff_watch_start_timestamp_seconds < 36 * 3600)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No comparison has ended for 36 hours, or Prometheus has no metrics of one."
      - alert: LogdiffCommandHasNotRun
        expr: time() - min by (run) ({__name__=~"logdiff_.+_last_run_timestamp_seconds"}) > 36 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} has not ended for 36 hours."
