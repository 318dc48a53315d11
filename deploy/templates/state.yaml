{{- if not .Values.state.existingClaim -}}
# The state file, and the last reports beside it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "logdiff.name" . }}-state
  annotations:
    # Only the state file knows of a loss that has spread to all replicas.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.state.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.state.size }}
{{- end }}
