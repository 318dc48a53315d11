{{- $kafka := .Values.kafka }}
{{- $name := include "logdiff.name" . }}
{{- if and $kafka.propertiesSecret (or $kafka.caSecret $kafka.userSecret $kafka.properties) }}
  {{- fail "kafka.propertiesSecret has all settings of the client, so it excludes kafka.caSecret, kafka.userSecret and kafka.properties" }}
{{- end -}}
# logdiff watch: it observes every minute, compares every day, and serves its metrics on port 9404.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "logdiff.labels" . | nindent 4 }}
spec:
  # One process owns the state volume, so the old pod must end before the new one starts.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      {{- include "logdiff.labels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "logdiff.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- $annotations := deepCopy .Values.podAnnotations }}
      {{- if not .Values.podMonitor.enabled }}
        {{- $_ := merge $annotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9404") }}
      {{- end }}
      {{- with $annotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "logdiff.podSettings" . | nindent 6 }}
      {{- with .Values.initContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: logdiff
          image: {{ include "logdiff.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - watch
            - {{ required "set kafka.bootstrapServer to HOST:PORT of a broker" $kafka.bootstrapServer | print "--bootstrap-server=" | quote }}
            - --command-config=/etc/logdiff/client.properties
            - --state=/state/cluster.state
            - {{ print "--budget=" .Values.budget | quote }}
            - {{ print "--compare-at=" .Values.compareAt | quote }}
            - {{ default .Release.Name .Values.clusterName | print "--run-name=" | quote }}
            - --listen=0.0.0.0:9404
            {{- with .Values.externalUrl }}
            - {{ print "--external-url=" . | quote }}
            {{- end }}
            {{- if .Values.known }}
            - --known=/etc/logdiff-known/known.txt
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          # The status page puts these names into its kubectl commands.
          env:
            - {name: LOGDIFF_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: LOGDIFF_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- with include "logdiff.repairName" . }}
            - {name: LOGDIFF_REPAIR_STATEFULSET, value: {{ quote . }}}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with .Values.envFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: metrics, containerPort: 9404}
          # The health check fails only if the observations hang, never because of the cluster.
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          # The comparisons are further processes in this container.
          {{- include "logdiff.containerLimits" . | nindent 10 }}
          # Without subPath, a renewed Secret reaches the running pod.
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: scratch, mountPath: /tmp}
            - {name: client, mountPath: /etc/logdiff, readOnly: true}
            {{- if $kafka.caSecret }}
            - {name: ca, mountPath: /etc/kafka/ca, readOnly: true}
            {{- end }}
            {{- if $kafka.userSecret }}
            - {name: user, mountPath: /etc/kafka/user, readOnly: true}
            {{- end }}
            {{- if .Values.known }}
            - {name: known, mountPath: /etc/logdiff-known, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: state
          persistentVolumeClaim: {claimName: {{ default (print $name "-state") .Values.state.existingClaim | quote }}}
        - name: client
          {{- if $kafka.propertiesSecret }}
          secret: {secretName: {{ quote $kafka.propertiesSecret }}}
          {{- else }}
          configMap: {name: {{ $name }}-client}
          {{- end }}
        {{- with $kafka.caSecret }}
        - name: ca
          secret: {secretName: {{ quote . }}}
        {{- end }}
        {{- with $kafka.userSecret }}
        - name: user
          secret: {secretName: {{ quote . }}}
        {{- end }}
        {{- if .Values.known }}
        - name: known
          configMap: {name: {{ $name }}-known}
        {{- end }}
        # logdiff goes by the free space of the file system. An emptyDir would show the free
        # space of the node, whatever its sizeLimit is, so the scratch space is a volume.
        - name: scratch
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes: [ReadWriteOnce]
                {{- with .Values.scratch.storageClass }}
                storageClassName: {{ quote . }}
                {{- end }}
                resources:
                  requests:
                    storage: {{ .Values.scratch.size }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
