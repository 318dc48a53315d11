{{- if .Values.prometheusRule.enabled -}}
{{- $text := .Files.Get "alerts.yaml" }}
{{- with .Values.docsUrl }}
  {{- $text = replace "runbook_url: docs/" (printf "runbook_url: %s/" (trimSuffix "/" .)) $text }}
{{- end }}
{{- $spec := fromYaml $text }}
{{- range $spec.groups }}
  {{- range .rules }}
    {{- $_ := merge .labels $.Values.prometheusRule.alertLabels }}
  {{- end }}
{{- end -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "logdiff.name" . }}
  labels:
    {{- include "logdiff.labels" . | fromYaml | merge (deepCopy .Values.prometheusRule.labels) | toYaml | nindent 4 }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
