{{- $kafka := .Values.kafka }}
{{- if not $kafka.propertiesSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "logdiff.name" . }}-client
data:
  client.properties: |
    # The settings of logdiff's Kafka client.
    {{- include "logdiff.clientProperties" . | indent 4 }}
{{- end }}
{{- with .Values.known }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "logdiff.name" $ }}-known
data:
  known.txt: {{ join "\n" . | printf "%s\n" | quote }}
{{- end }}
