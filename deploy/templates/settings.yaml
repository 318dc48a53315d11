{{- $kafka := .Values.kafka }}
{{- if not $kafka.propertiesSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "logdiff.name" . }}-client
data:
  client.properties: |
    # The settings of logdiff's Kafka client.
    {{- $trust := dict "logdiff.truststore.files" "/etc/kafka/ca/ca*.crt" }}
    {{- include "logdiff.clientProperties" (dict "kafka" $kafka "trust" $trust) | indent 4 }}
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
