{{- if .Values.prometheusRule.testAlert -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "logdiff.name" . }}-test
  labels:
    {{- include "logdiff.labels" . | fromYaml | merge (deepCopy .Values.prometheusRule.labels) | toYaml | nindent 4 }}
spec:
  groups:
    - name: logdiff-test
      rules:
        # It fires only if Prometheus scrapes the pod.
        - alert: LogdiffTestAlert
          expr: {{ default .Release.Name .Values.clusterName | printf "group by (run) (logdiff_watch_info{run=%q})" | quote }}
          labels:
            {{- merge (dict "severity" "critical") .Values.prometheusRule.alertLabels | toYaml | nindent 12 }}
          annotations:
            summary: {{ quote "Kafka cluster {{ $labels.run }}: this is a test of logdiff's alerts." }}
            description: To end the test, set the chart's value prometheusRule.testAlert to false.
            {{- with .Values.externalUrl }}
            status_page_url: {{ quote . }}
            {{- end }}
{{- end }}
