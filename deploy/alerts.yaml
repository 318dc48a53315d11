# Alert rules for Prometheus. They fit logdiff watch, and also runs that write their metrics with
# --metrics. docs/reference/monitoring.md is their runbook. Replace "runbook_url: docs/" by the address
# at which your team reads that folder; the Helm chart does so with the value docsUrl.
#
# The label "run" is the name of the Kafka cluster. No alert has the labels of the scraped pod, so
# a restart of the pod neither ends an alert nor starts another.
groups:
  - name: logdiff
    interval: 1m
    rules:
      # Missing metrics prove no repair. So the last part of the first three rules keeps an alert
      # that is firing for as long as its run has no result, and for seven days at most.
      - alert: KafkaReplicaIsWrong
        expr: >-
          max by (run, cluster_id, broker, replica, topic)
          (label_replace(logdiff_wrong_partitions > 0, "replica", "broker-$1", "broker", "(.+)"))
          or (sum by (run, cluster_id, replica) (logdiff_findings{severity="error"}) > 0
          unless on (run) logdiff_wrong_partitions)
          or (group by (run, cluster_id, broker, replica, topic) (ALERTS{alertname="KafkaReplicaIsWrong"})
          and on (run) last_over_time(logdiff_findings{severity="error"}[7d])
          unless on (run) (logdiff_partitions or logdiff_state_partitions))
        labels: {severity: critical}
        annotations:
          summary: >-
            Kafka cluster {{ $labels.run }}:
            {{ if $labels.broker }}broker {{ $labels.broker }} has a wrong replica
            {{- else if $labels.replica }}{{ $labels.replica }} has a wrong replica
            {{- else }}the comparison has found an error{{ end }}
            {{- if eq $labels.topic "(other)" }} in further topics
            {{- else if $labels.topic }} in topic {{ $labels.topic }}
            {{- else }}
            {{- range $i, $each := printf "topk(5, sum by (topic) (logdiff_findings{severity='error',run=%q,replica=%q,topic!=''}))" $labels.run $labels.replica | query | sortByLabel "topic" }}
            {{- if $i }},{{ else }} in{{ end }} {{ $each.Labels.topic }}{{ end }}
            {{- end }}.
          description: >-
            Consumers can read wrong records, or get stuck. Do not reassign these partitions, because a new replica can copy the fault.
            The status page and the report have the repair.
          runbook_url: docs/reference/monitoring.md#kafkareplicaiswrong
          status_page_url: &page >-
            {{ with printf "logdiff_watch_info{run=%q}" $labels.run | query }}{{ with first . }}
            {{- if .Labels.url }}{{ .Labels.url }}{{ else }}http://{{ .Labels.instance }}/{{ end }}
            {{- end }}{{ end }}
      - alert: KafkaBrokerIsAboutToMissTombstones
        expr: >-
          min by (run, broker) (logdiff_risk_seconds_left and on (run, broker) logdiff_risk_outages{stage=~"due|overdue"})
          or (group by (run, broker) (ALERTS{alertname="KafkaBrokerIsAboutToMissTombstones"})
          and on (run) last_over_time(logdiff_risk_observed_partitions[7d])
          unless on (run) logdiff_risk_observed_partitions)
        labels: {severity: critical}
        annotations:
          summary: >-
            Kafka cluster {{ $labels.run }}: broker {{ $labels.broker }} is out of the ISR, and can miss tombstones
            {{- with printf "logdiff_risk_endangered_topics{run=%q,broker=%q}" $labels.run $labels.broker | query }}
            of topic {{ first . | label "topic" }}{{ if gt (first . | value) 1.0 }} (the first of {{ first . | value }} topics){{ end }}{{ end }}
            {{- with printf "floor(logdiff_risk_deadline_timestamp_seconds{run=%[1]q,broker=%[2]q} - time()) or logdiff_risk_seconds_left{run=%[1]q,broker=%[2]q}" $labels.run $labels.broker | query }}
            {{ if gt (first . | value) 0.0 }}in {{ first . | value | humanizeDuration }}{{ else }}now{{ end }}{{ end }}.
          # If the time that is left is unknown, it may be up.
          description: >-
            {{ if printf "(floor(logdiff_risk_deadline_timestamp_seconds{run=%[1]q,broker=%[2]q} - time()) or logdiff_risk_seconds_left{run=%[1]q,broker=%[2]q}) > 0" $labels.run $labels.broker | query -}}
            Start the broker, or pause compaction with the command from the status page or from logdiff risk --metadata-only.
            {{- else -}}
            Pause compaction now, with the command from the status page or from logdiff risk --metadata-only.
            Before you start the broker, run logdiff start with its log dirs and --bootstrap-server. If it is running, compare the replicas.
            {{- end }}
          runbook_url: docs/reference/monitoring.md#kafkabrokerisabouttomisstombstones
          status_page_url: *page
      - alert: KafkaReplicaHasStuckTransaction
        expr: >-
          sum by (run, broker) (logdiff_risk_stuck_transactions) > 0
          or (group by (run, broker) (ALERTS{alertname="KafkaReplicaHasStuckTransaction"})
          and on (run) last_over_time(logdiff_risk_observed_partitions[7d])
          unless on (run) logdiff_risk_observed_partitions)
        labels: {severity: critical}
        annotations:
          summary: >-
            Kafka cluster {{ $labels.run }}: broker {{ $labels.broker }} has a stuck transaction
            {{- range $i, $each := printf "topk(5, logdiff_risk_stuck_transactions{run=%q,broker=%q})" $labels.run $labels.broker | query | sortByLabel "topic" }}
            {{- if $i }},{{ else }} in{{ end }} {{ $each.Labels.topic }}{{ end }}.
          description: The transaction has ended on another replica, and may have been committed. Do not abort it. Compare the replicas.
          runbook_url: docs/reference/monitoring.md#kafkareplicahasstucktransaction
          status_page_url: *page
      - alert: KafkaTransactionIsStuck
        expr: sum by (run) (logdiff_txns_stuck_records)
        labels: {severity: critical}
        annotations:
          summary: >-
            Kafka cluster {{ $labels.run }}: a transaction holds back read_committed consumers
            {{- range $i, $each := printf "topk(5, sum by (topic) (logdiff_txns_stuck_records{run=%q}))" $labels.run | query | sortByLabel "topic" }}
            {{- if $i }},{{ else }} of{{ end }} {{ $each.Labels.topic }}{{ end }}.
          description: The transaction will not end by itself. Run logdiff txns --open before you abort anything.
          runbook_url: docs/reference/monitoring.md#kafkatransactionisstuck
          status_page_url: *page

      - alert: LogdiffMetricsAreAbsent
        expr: >-
          group by (run) (last_over_time(logdiff_risk_last_run_timestamp_seconds[7d]) or last_over_time(logdiff_watch_start_timestamp_seconds[7d]))
          unless on (run) logdiff_risk_last_run_timestamp_seconds
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: the metrics of logdiff are gone."
          description: No new alert can fire for this cluster. Check that logdiff runs, and that Prometheus reaches it.
          runbook_url: docs/reference/monitoring.md#logdiffmetricsareabsent
          status_page_url: *page
      - alert: LogdiffDoesNotObserve
        expr: time() - max by (run) (logdiff_risk_last_run_timestamp_seconds) > 15 * 60 and on (run) logdiff_risk_observed_partitions
        labels: {severity: critical}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: the ISRs have not been observed for {{ $value | humanizeDuration }}."
          description: No warning can come before a loss. Restart logdiff watch, or check the schedule of risk --metadata-only.
          runbook_url: docs/reference/monitoring.md#logdiffdoesnotobserve
          status_page_url: *page
      - alert: LogdiffCannotObserve
        expr: >-
          (max by (run) (logdiff_risk_exit_status) == 2 and on (run) logdiff_watch_start_timestamp_seconds)
          or (max by (run) (logdiff_risk_hidden_partitions) > 0 and on (run) logdiff_risk_observed_partitions == 0)
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: the observations of logdiff fail, or see none of the watched topics."
          description: No warning can come before a loss. The status page says why.
          runbook_url: docs/reference/monitoring.md#logdiffcannotobserve
          status_page_url: *page

      # With a state file, the next two rules decide whether a missing replica or verdict matters.
      - alert: KafkaReplicasNotAllCompared
        expr: >-
          group by (run) (logdiff_exit_status == 2 or logdiff_failures > 0
          or ((logdiff_exit_status == 3 or logdiff_replicas_not_compared > 0) unless on (run) logdiff_state_partitions))
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: the last comparison failed, or could not read every replica."
          description: A wrong replica can go unnoticed. The comparison's report says why.
          runbook_url: docs/reference/monitoring.md#kafkareplicasnotallcompared
          status_page_url: *page
      - alert: KafkaPartitionsHaveNoVerdict
        expr: sum by (run, cluster_id) (logdiff_state_partitions{standing!~"consistent|inconsistent|outdated|never-compared"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: partitions without a current verdict: {{ $value }}."
          description: A broker is down, a permission is missing, or --budget is too small. The status page or the report says which.
          runbook_url: docs/reference/monitoring.md#kafkapartitionshavenoverdict
          status_page_url: *page
      # What exceeds the budget waits for the next daily comparison.
      - alert: KafkaPartitionsWaitForComparison
        expr: sum by (run, cluster_id) (logdiff_state_partitions{standing=~"outdated|never-compared"}) > 0
        for: 36h
        labels: {severity: warning}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: partitions have waited for a comparison for more than a day."
          description: Unless a broker is down, raise --budget.
          runbook_url: docs/reference/monitoring.md#kafkapartitionswaitforcomparison
          status_page_url: *page
      - alert: KafkaCompactionIsStillPaused
        expr: max by (run) (logdiff_risk_paused_topics) > 0 unless on (run) logdiff_risk_outages{stage=~"paused|paused-late"}
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "Kafka cluster {{ $labels.run }}: topics whose compaction is still paused: {{ $value }}."
          description: Their logs grow. The status page and logdiff risk --metadata-only show how to resume compaction.
          runbook_url: docs/reference/monitoring.md#kafkacompactionisstillpaused
          status_page_url: *page
      - alert: KafkaTransactionTimedOut
        expr: max by (run) (logdiff_txns_last_run_timestamp_seconds) - max by (run) (logdiff_txns_last_timeout_timestamp_seconds) < 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: >-
            Kafka cluster {{ $labels.run }}: a transaction has timed out
            {{- with printf "topk(1, logdiff_txns_last_timeout_timestamp_seconds{run=%q})" $labels.run | query }} in topic {{ first . | label "topic" }}{{ end }}.
          description: The coordinator has aborted the transaction. logdiff txns names its transactional id.
          runbook_url: docs/reference/monitoring.md#kafkatransactiontimedout
          status_page_url: *page

      # These two cover all commands other than the comparison. Each error of watch has its own alert.
      - alert: LogdiffFoundAnError
        expr: count by (run) ({__name__=~"logdiff_.+_exit_status"} == 1) unless on (run) logdiff_watch_start_timestamp_seconds unless on (run) logdiff_txns_stuck_records
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} of logdiff has found an error."
          description: Read the run's report.
          runbook_url: docs/reference/monitoring.md#logdifffoundanerror
          status_page_url: *page
      - alert: LogdiffRunHasNoVerdict
        expr: count by (run) ({__name__=~"logdiff_.+_exit_status"} >= 2)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} of logdiff fails, or cannot examine everything."
          description: The status page or the run's report says why.
          runbook_url: docs/reference/monitoring.md#logdiffrunhasnoverdict
          status_page_url: *page
      # This also fires if Prometheus has never seen logdiff, but not during watch's first comparison.
      - alert: LogdiffHasNotRun
        expr: >-
          time() - max by (run) (logdiff_last_run_timestamp_seconds) > 36 * 3600
          or (time() - max by (run) (logdiff_watch_start_timestamp_seconds) > 36 * 3600 unless on (run) logdiff_last_run_timestamp_seconds)
          or (absent(logdiff_last_run_timestamp_seconds) unless on () logdiff_watch_start_timestamp_seconds)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ if $labels.run }}Kafka cluster {{ $labels.run }}: no comparison has ended for 36 hours.
            {{- else }}Prometheus has no metrics of any comparison by logdiff.{{ end }}
          description: A wrong replica can go unnoticed. Check the status page, or the schedule of the comparison.
          runbook_url: docs/reference/monitoring.md#logdiffhasnotrun
          status_page_url: *page
      - alert: LogdiffCommandHasNotRun
        expr: time() - min by (run) ({__name__=~"logdiff_.+_last_run_timestamp_seconds"}) > 36 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The run {{ $labels.run }} of logdiff has not ended for 36 hours."
          description: Check its schedule.
          runbook_url: docs/reference/monitoring.md#logdiffcommandhasnotrun
          status_page_url: *page
