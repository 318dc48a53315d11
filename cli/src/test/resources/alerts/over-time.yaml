# For "promtool test rules". A series ends with "stale", as it does when a scrape fails.
rule_files: [../../../../../deploy/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: watch dies for an hour with three alerts firing, and its new pod sees the repair at 80m
    interval: 1m
    input_series:
      - {series: 'logdiff_watch_info{run="orders",instance="a:9404",url="https://logdiff.example.com/"}', values: 1x9 stale}
      - {series: 'logdiff_watch_start_timestamp_seconds{run="orders",instance="a:9404"}', values: 0x9 stale}
      - {series: 'logdiff_state_partitions{run="orders",instance="a:9404",standing="inconsistent"}', values: 1x9 stale}
      - {series: 'logdiff_findings{run="orders",instance="a:9404",cluster_id="c",replica="broker-2",topic="pay",severity="error"}', values: 1x9 stale}
      - {series: 'logdiff_wrong_partitions{run="orders",instance="a:9404",cluster_id="c",broker="2",topic="pay"}', values: 1x9 stale}
      - {series: 'logdiff_risk_last_run_timestamp_seconds{run="orders",instance="a:9404"}', values: 0+60x9 stale}
      - {series: 'logdiff_risk_observed_partitions{run="orders",instance="a:9404"}', values: 9x9 stale}
      - {series: 'logdiff_risk_outages{run="orders",instance="a:9404",broker="3",stage="due"}', values: 4x9 stale}
      - {series: 'logdiff_risk_seconds_left{run="orders",instance="a:9404",broker="3"}', values: 7500-60x9 stale}
      - {series: 'logdiff_risk_endangered_topics{run="orders",instance="a:9404",broker="3",topic="users"}', values: 4x9 stale}
      - {series: 'logdiff_risk_stuck_transactions{run="orders",instance="a:9404",broker="2",topic="pay"}', values: 1x9 stale}
      - {series: 'logdiff_risk_stuck_transactions{run="orders",instance="a:9404",broker="2",topic="ledger"}', values: 2x9 stale}
      # The new pod has the stored finding at once, and reaches the cluster only at 75m.
      - {series: 'logdiff_watch_info{run="orders",instance="b:9404"}', values: _x70 1x20}
      - {series: 'logdiff_watch_start_timestamp_seconds{run="orders",instance="b:9404"}', values: _x70 4200x20}
      - {series: 'logdiff_state_partitions{run="orders",instance="b:9404",standing="inconsistent"}', values: _x70 1x9 0x10}
      - {series: 'logdiff_findings{run="orders",instance="b:9404",cluster_id="c",replica="broker-2",topic="pay",severity="error"}', values: _x70 1x9 stale}
      - {series: 'logdiff_wrong_partitions{run="orders",instance="b:9404",cluster_id="c",broker="2",topic="pay"}', values: _x70 1x9 stale}
      - {series: 'logdiff_risk_last_run_timestamp_seconds{run="orders",instance="b:9404"}', values: _x70 4200+60x20}
      - {series: 'logdiff_risk_observed_partitions{run="orders",instance="b:9404"}', values: _x75 9x15}
      # Another cluster is watched all the time.
      - {series: 'logdiff_state_partitions{run="other",standing="consistent"}', values: 1x90}
      - {series: 'logdiff_last_run_timestamp_seconds{run="other"}', values: 0x90}
      - {series: 'logdiff_risk_observed_partitions{run="other"}', values: 1x90}
    promql_expr_test:
      # In how many of the 91 evaluations each series of alerts has fired.
      - expr: count_over_time(ALERTS{alertstate="firing"}[2h])
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="KafkaReplicaIsWrong",alertstate="firing",severity="critical",run="orders",cluster_id="c",broker="2",replica="broker-2",topic="pay"}', value: 80}
          - {labels: '{alertname="KafkaBrokerIsAboutToMissTombstones",alertstate="firing",severity="critical",run="orders",broker="3"}', value: 75}
          - {labels: '{alertname="KafkaReplicaHasStuckTransaction",alertstate="firing",severity="critical",run="orders",broker="2"}', value: 75}
          - {labels: '{alertname="LogdiffMetricsAreAbsent",alertstate="firing",severity="critical",run="orders"}', value: 45}
    alert_rule_test:
      - alertname: KafkaReplicaIsWrong
        eval_time: 5m
        exp_alerts:
          - exp_labels: &wrong {severity: critical, run: orders, cluster_id: c, broker: "2", replica: broker-2, topic: pay}
            exp_annotations:
              summary: &wrongSummary "Kafka cluster orders: broker 2 has a wrong replica in topic pay."
              <<: &wrongText
                description: >-
                  Consumers can read wrong records, or get stuck. Do not reassign these partitions, because a new replica can copy the fault.
                  The status page and the report have the repair.
                runbook_url: docs/reference/monitoring.md#kafkareplicaiswrong
              status_page_url: https://logdiff.example.com/
      - alertname: KafkaReplicaIsWrong
        eval_time: 72m
        exp_alerts:
          - {exp_labels: *wrong, exp_annotations: {<<: *wrongText, summary: *wrongSummary, status_page_url: "http://b:9404/"}}
      - alertname: KafkaBrokerIsAboutToMissTombstones
        eval_time: 5m
        exp_alerts:
          - exp_labels: &due {severity: critical, run: orders, broker: "3"}
            exp_annotations:
              summary: "Kafka cluster orders: broker 3 is out of the ISR, and can miss tombstones of topic users (the first of 4 topics) in 2h 0m 0s."
              <<: &dueText
                description: Start the broker, or pause compaction with the command from the status page or from logdiff risk --metadata-only.
                runbook_url: docs/reference/monitoring.md#kafkabrokerisabouttomisstombstones
              status_page_url: https://logdiff.example.com/
      - alertname: KafkaBrokerIsAboutToMissTombstones
        eval_time: 30m
        exp_alerts:
          - exp_labels: *due
            exp_annotations:
              <<: &overdueText
                description: >-
                  Pause compaction now, with the command from the status page or from logdiff risk --metadata-only.
                  Before you start the broker, run logdiff start with its log dirs and --bootstrap-server. If it is running, compare the replicas.
                runbook_url: docs/reference/monitoring.md#kafkabrokerisabouttomisstombstones
              summary: "Kafka cluster orders: broker 3 is out of the ISR, and can miss tombstones."
              status_page_url: ""
      - alertname: KafkaReplicaHasStuckTransaction
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, run: orders, broker: "2"}
            exp_annotations:
              summary: "Kafka cluster orders: broker 2 has a stuck transaction in ledger, pay."
              description: The transaction has ended on another replica, and may have been committed. Do not abort it. Compare the replicas.
              runbook_url: docs/reference/monitoring.md#kafkareplicahasstucktransaction
              status_page_url: https://logdiff.example.com/

  - name: a finding that was repaired before watch died does not come back
    interval: 1m
    input_series:
      - {series: 'logdiff_findings{run="orders",replica="broker-2",topic="pay",severity="error"}', values: 1x4 stale}
      - {series: 'logdiff_wrong_partitions{run="orders",broker="2",topic="pay"}', values: 1x4 stale}
      - {series: 'logdiff_state_partitions{run="orders",standing="consistent"}', values: 0x4 1 stale}
    promql_expr_test:
      - expr: sum(count_over_time(ALERTS{alertname="KafkaReplicaIsWrong"}[1h]))
        eval_time: 30m
        exp_samples: [{labels: "{}", value: 5}]

  - name: without a state file, a comparison that fails ends no alert, and the next good one does
    interval: 1m
    input_series:
      - {series: 'logdiff_findings{run="nightly",replica="kafka2",topic="pay",id="lost-tombstone",severity="error"}', values: 1x4 stale}
      - {series: 'logdiff_findings{run="nightly",replica="kafka2",topic="pay",id="lost-abort-marker",severity="error"}', values: 1x4 stale}
      - {series: 'logdiff_findings{run="nightly",replica="kafka2",topic="ledger",id="lost-tombstone",severity="error"}', values: 1x4 stale}
      - {series: 'logdiff_partitions{run="nightly",verdict="inconsistent"}', values: 2x4 stale _x34 0x10}
    promql_expr_test:
      - expr: sum(count_over_time(ALERTS{alertname="KafkaReplicaIsWrong"}[1h]))
        eval_time: 50m
        exp_samples: [{labels: "{}", value: 40}]
    alert_rule_test:
      - alertname: KafkaReplicaIsWrong
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, run: nightly, replica: kafka2}
            exp_annotations: {<<: *wrongText, summary: "Kafka cluster nightly: kafka2 has a wrong replica in ledger, pay.", status_page_url: ""}

  - name: an error that blames no broker, further topics, and a time that is up
    interval: 1m
    input_series:
      - {series: 'logdiff_wrong_partitions{run="orders",topic="pay"}', values: 1x1}
      - {series: 'logdiff_wrong_partitions{run="orders",broker="1",topic="(other)"}', values: 40x1}
      - {series: 'logdiff_risk_outages{run="orders",broker="3",stage="overdue"}', values: 1x1}
      - {series: 'logdiff_risk_seconds_left{run="orders",broker="3"}', values: -5x1}
      - {series: 'logdiff_risk_endangered_topics{run="orders",broker="3",topic="users"}', values: 1x1}
    alert_rule_test:
      - alertname: KafkaReplicaIsWrong
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, run: orders, topic: pay}
            exp_annotations: {<<: *wrongText, summary: "Kafka cluster orders: the comparison has found an error in topic pay.", status_page_url: ""}
          - exp_labels: {severity: critical, run: orders, broker: "1", replica: broker-1, topic: (other)}
            exp_annotations: {<<: *wrongText, summary: "Kafka cluster orders: broker 1 has a wrong replica in further topics.", status_page_url: ""}
      - alertname: KafkaBrokerIsAboutToMissTombstones
        eval_time: 1m
        exp_alerts:
          - exp_labels: *due
            exp_annotations: {<<: *overdueText, summary: "Kafka cluster orders: broker 3 is out of the ISR, and can miss tombstones of topic users now.", status_page_url: ""}

  - name: watch dies before its first observation has ended
    interval: 1m
    input_series:
      - {series: 'logdiff_watch_start_timestamp_seconds{run="orders"}', values: 0x1 stale}
    promql_expr_test:
      - expr: group by (run) (ALERTS{alertname="LogdiffMetricsAreAbsent",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{run="orders"}', value: 1}]

  - name: the countdown goes by the deadline, although no further observation comes
    interval: 1m
    input_series:
      - {series: 'logdiff_risk_outages{run="orders",broker="3",stage="due"}', values: 1x5}
      - {series: 'logdiff_risk_seconds_left{run="orders",broker="3"}', values: 113x5}
      - {series: 'logdiff_risk_deadline_timestamp_seconds{run="orders",broker="3"}', values: 113x5}
    alert_rule_test:
      - alertname: KafkaBrokerIsAboutToMissTombstones
        eval_time: 1m
        exp_alerts:
          - exp_labels: *due
            exp_annotations: {<<: *dueText, summary: "Kafka cluster orders: broker 3 is out of the ISR, and can miss tombstones in 53s.", status_page_url: ""}
      - alertname: KafkaBrokerIsAboutToMissTombstones
        eval_time: 2m
        exp_alerts:
          - exp_labels: *due
            exp_annotations: {<<: *overdueText, summary: "Kafka cluster orders: broker 3 is out of the ISR, and can miss tombstones now.", status_page_url: ""}

  - name: the loss of all permissions pages, and one hidden topic does not
    interval: 1m
    input_series:
      - {series: 'logdiff_risk_hidden_partitions{run="orders"}', values: 9x20}
      - {series: 'logdiff_risk_observed_partitions{run="orders"}', values: 0x20}
      - {series: 'logdiff_risk_hidden_partitions{run="other"}', values: 1x20}
      - {series: 'logdiff_risk_observed_partitions{run="other"}', values: 8x20}
    promql_expr_test:
      - expr: group by (run) (ALERTS{alertname="LogdiffCannotObserve",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{run="orders"}', value: 1}]
