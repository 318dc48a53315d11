{{- $name := include "logdiff.repairName" . }}
{{- if $name }}
{{- $repair := .Values.repair }}
{{- $kafka := merge (dict "userSecret" $repair.userSecret) (omit .Values.kafka "userSecret") }}
{{- range list "userSecret" "propertiesSecret" }}
  {{- if and (get $.Values.kafka .) (not (get $repair .)) (not $repair.propertiesSecret) }}
    {{- fail (printf "set repair.%s to the Secret of a user who may change the topics" .) }}
  {{- end }}
{{- end }}
{{- $labels := dict "app.kubernetes.io/name" (include "logdiff.name" .) "app.kubernetes.io/component" "repair" }}
{{- if not $repair.propertiesSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  client.properties: |
    # The settings of Kafka's tools in the repair pod.
    {{- include "logdiff.clientProperties" (dict "kafka" $kafka "trust" (dict "ssl.truststore.location" "/tmp/ca.crt")) | indent 4 }}
---
{{- end }}
# A StatefulSet keeps the backup and the script's progress if its pod is evicted during a repair.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  replicas: {{ include "logdiff.scaledRepairPods" . | default $repair.replicas | default 0 }}
  serviceName: {{ $name }}
  selector:
    matchLabels:
      {{- toYaml $labels | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (deepCopy $labels) .Values.podLabels | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "logdiff.podSettings" . | nindent 6 }}
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: copy-logdiff
          image: {{ include "logdiff.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # Kafka's image usually has too old a Java, so logdiff brings its own as the folder runtime.
          # Some Javas have dangling links, at which cp fails, so the last line checks the copy.
          command:
            - sh
            - -ec
            - |
              rm -rf /tmp/logdiff
              mkdir /tmp/logdiff
              cp -R /opt/logdiff/bin /opt/logdiff/lib /tmp/logdiff
              PATH=/opt/logdiff/runtime/bin:${JAVA_HOME:+$JAVA_HOME/bin:}$PATH
              java=$(readlink -f "$(command -v java)")
              cp -RL "${java%/bin/java}" /tmp/logdiff/runtime || true
              /tmp/logdiff/runtime/bin/java -version
          {{- include "logdiff.containerLimits" . | nindent 10 }}
          volumeMounts:
            - {name: scratch, mountPath: /tmp}
        {{- with .Values.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      containers:
        - name: repair
          image: {{ quote $repair.image }}
          {{- if $kafka.caSecret }}
          # Kafka's tools take one truststore, so the certificates of the Secret are joined again and again.
          command: [sh, -c, "while :; do awk 1 /etc/kafka/ca/ca*.crt >/tmp/ca.new && mv /tmp/ca.new /tmp/ca.crt; sleep 30; done"]
          {{- else }}
          command: [sleep, infinity]
          {{- end }}
          workingDir: /repair
          env:
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            - {name: BOOTSTRAP_SERVER, value: {{ quote $kafka.bootstrapServer }}}
            - {name: COMMAND_CONFIG, value: /etc/logdiff/client.properties}
            - {name: PATH, value: "/tmp/logdiff/bin:/opt/kafka/bin:/usr/local/bin:/usr/bin:/bin"}
            - {name: HOME, value: /repair}
            - {name: BACKUP_DIR, value: /repair}
            - {name: TMPDIR, value: /repair}
            - {name: LOG_DIR, value: /tmp}
            - {name: LOGDIFF_ARCHIVE, value: "off"}
            - {name: LOGDIFF_STATE, value: none}
          {{- with .Values.envFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- include "logdiff.containerLimits" . | nindent 10 }}
          volumeMounts:
            - {name: work, mountPath: /repair}
            - {name: scratch, mountPath: /tmp}
            - {name: client, mountPath: /etc/logdiff, readOnly: true}
            {{- if $kafka.caSecret }}
            - {name: ca, mountPath: /etc/kafka/ca, readOnly: true}
            {{- end }}
            {{- if $kafka.userSecret }}
            - {name: user, mountPath: /etc/kafka/user, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: scratch
          emptyDir: {}
        - name: client
          {{- if $repair.propertiesSecret }}
          secret: {secretName: {{ quote $repair.propertiesSecret }}}
          {{- else }}
          configMap: {name: {{ $name }}}
          {{- end }}
        {{- with $kafka.caSecret }}
        - name: ca
          secret: {secretName: {{ quote . }}}
        {{- end }}
        {{- with $kafka.userSecret }}
        - name: user
          secret: {secretName: {{ quote . }}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: work
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.state.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ default "50Gi" $repair.size }}
{{- end }}
