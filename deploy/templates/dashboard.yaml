{{- if .Values.dashboard.enabled -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "logdiff.name" . }}-dashboard
  labels:
    {{- include "logdiff.labels" . | fromYaml | merge (deepCopy .Values.dashboard.labels) | toYaml | nindent 4 }}
data:
  logdiff.json: |
    {{- .Files.Get "dashboard.json" | nindent 4 }}
{{- end }}
