{{- if .Values.monitoring.enabled }}
{{- $secret := .Values.monitoring.secret | default .Values.tls.secret | required "With tls.issuer, set monitoring.secret." }}
{{- $job := print .Release.Namespace "/" .Release.Name }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{ .Values.monitoring.labels | default dict | toJson }}
spec:
  selector: {{ include "actors.nodeSelector" . }}
  podMetricsEndpoints:
    - port: http
      scheme: https
      relabelings: [{ targetLabel: job, replacement: {{ $job }} }]
      tlsConfig:
        serverName: {{ include "actors.domain" . }}
        {{- with .Values.tls.trustBundle }}
        ca: { configMap: { name: {{ quote . }}, key: ca.pem } }
        {{- else }}
        ca: { secret: { name: {{ $secret }}, key: ca.pem } }
        {{- end }}
        cert: { secret: { name: {{ $secret }}, key: prometheus.pem } }
        keySecret: { name: {{ $secret }}, key: prometheus.key }
---
{{- /* The alerts are written for one cluster, so each selector gets this release's job. Names after "by" are labels, not metrics. */}}
{{- $alerts := .Files.Get "monitoring/alerts.yaml" | fromYaml }}
{{- range $alerts.groups }}
  {{- range .rules }}
    {{- $braced := regexReplaceAll `(\w\(|\) \()(write_once_\w+)([\[)])` .expr "${1}${2}{}${3}" }}
    {{- $_ := set . "expr" ($braced | replace "{" (printf "{job=%q," $job) | replace ",}" "}") }}
    {{- /* An AlertmanagerConfig gets only the alerts of its own namespace. */}}
    {{- $_ := merge .labels (dict "job" $job "namespace" $.Release.Namespace) }}
  {{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{ .Values.monitoring.labels | default dict | toJson }}
spec:
  {{- toYaml $alerts | nindent 2 }}
{{- end }}
