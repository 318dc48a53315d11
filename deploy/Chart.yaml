apiVersion: v2
name: logdiff
description: Watches a Kafka cluster for replicas that have missed tombstones or transaction markers.
type: application
version: 1.0.0
appVersion: "1.0.0"
kubeVersion: ">=1.23.0-0"
keywords: [kafka, compaction, prometheus]
