{{- if .Values.service.enabled -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "logdiff.name" . }}
  labels:
    {{- include "logdiff.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "logdiff.labels" . | nindent 4 }}
  ports:
    - {name: http, port: 9404, targetPort: metrics}
{{- end }}
