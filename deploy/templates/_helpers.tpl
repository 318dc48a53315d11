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

{{/* Kafka's DirectoryConfigProvider reads the Secrets at each login, so a renewal needs no restart. */}}
{{- define "logdiff.clientProperties" -}}
{{- $kafka := .Values.kafka }}
{{- $settings := dict }}
{{- if $kafka.caSecret }}
  {{- $_ := set $settings "security.protocol" "SSL" }}
  {{- $_ := set $settings "ssl.truststore.type" "PEM" }}
  {{- $_ := set $settings "ssl.truststore.location" "/etc/kafka/ca/ca.crt" }}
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
