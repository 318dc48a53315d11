{{- if .Values.podMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "logdiff.name" . }}
  labels:
    {{- include "logdiff.labels" . | fromYaml | merge (deepCopy .Values.podMonitor.labels) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "logdiff.labels" . | nindent 6 }}
  podMetricsEndpoints:
    - {port: metrics, path: /metrics, interval: 30s}
{{- end }}
