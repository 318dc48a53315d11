{{/* The scratch volume's claim is named after the pod, so the name leaves room for suffixes. */}}
{{- define "logdiff.name" -}}
{{- $name := ternary .Release.Name (printf "%s-logdiff" .Release.Name) (contains "logdiff" .Release.Name) }}
{{- $name | trunc 53 | trimSuffix "-" }}
{{- end }}

{{/*
The name differs for each release, so the selector needs no further label. That keeps the selector
of the plain manifests, which Kubernetes does not let an update change.
*/}}
{{- define "logdiff.labels" -}}
app.kubernetes.io/name: {{ include "logdiff.name" . }}
app.kubernetes.io/component: watch
{{- end }}

{{/*
Kafka's DirectoryConfigProvider reads the Secrets at each login, so a renewal needs no restart.
The argument is the value "kafka", and as "trust" the settings that name the CA's certificates.
*/}}
{{- define "logdiff.clientProperties" -}}
{{- $kafka := .kafka }}
{{- $settings := dict }}
{{- if $kafka.caSecret }}
  {{- $_ := set $settings "security.protocol" "SSL" }}
  {{- $_ := set $settings "ssl.truststore.type" "PEM" }}
  {{- if not (hasKey $kafka.properties "ssl.truststore.location") }}
    {{- $_ := merge $settings .trust }}
  {{- end }}
{{- end }}
{{- if $kafka.userSecret }}
  {{- $_ := set $settings "config.providers" "dir" }}
  {{- $_ := set $settings "config.providers.dir.class" "org.apache.kafka.common.config.provider.DirectoryConfigProvider" }}
  {{- if eq $kafka.authentication "tls" }}
    {{- $_ := set $settings "security.protocol" "SSL" }}
    {{- $_ := set $settings "ssl.keystore.type" "PEM" }}
    {{- $_ := set $settings "ssl.keystore.key" "${dir:/etc/kafka/user:user.key}" }}
    {{- $_ := set $settings "ssl.keystore.certificate.chain" "${dir:/etc/kafka/user:user.crt}" }}
  {{- else }}
    {{- $_ := set $settings "security.protocol" (ternary "SASL_PLAINTEXT" "SASL_SSL" (empty $kafka.caSecret)) }}
    {{- $_ := set $settings "sasl.mechanism" "SCRAM-SHA-512" }}
    {{- $_ := set $settings "sasl.jaas.config" "${dir:/etc/kafka/user:sasl.jaas.config}" }}
  {{- end }}
{{- end }}
{{- range $name, $value := mergeOverwrite $settings $kafka.properties }}
{{ $name }}={{ $value | replace "\\" "\\\\" | replace "\n" "\\n" }}
{{- end }}
{{- end }}

{{- define "logdiff.image" -}}
{{- printf "%s:%s" (required "set image.repository to the image of logdiff" .Values.image.repository) (default .Chart.AppVersion .Values.image.tag) | quote }}
{{- end }}

{{/* Empty without a repair pod. A StatefulSet's name may have 52 characters. */}}
{{- define "logdiff.repairName" -}}
{{- if (.Values.repair).image }}{{ include "logdiff.name" . | trunc 45 | trimSuffix "-" }}-repair{{ end }}
{{- end }}

{{/*
The status page cannot name the chart, so it starts the repair pod with kubectl scale. That command
owns the field until it sets 0 again, and Helm 4 fails halfway if it applies another number
meanwhile. So this is the number that the command has set, or else empty.
*/}}
{{- define "logdiff.scaledRepairPods" -}}
{{- with include "logdiff.repairName" . }}
  {{- $set := lookup "apps/v1" "StatefulSet" $.Release.Namespace . }}
  {{- $isScaled := false }}
  {{- range dig "metadata" "managedFields" list $set }}
    {{- $isScaled = or $isScaled (eq (get . "subresource") "scale") }}
  {{- end }}
  {{- if and $isScaled $set.spec.replicas }}{{ $set.spec.replicas }}{{ end }}
{{- end }}
{{- end }}

{{- define "logdiff.podSettings" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $field, $value := pick .Values "serviceAccountName" "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{- if $value }}
{{ dict $field $value | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "logdiff.containerLimits" -}}
resources:
  {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}
