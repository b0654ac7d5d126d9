# Three nodes begin the cluster, and each further node joins those before it. No file depends on the replica count, so scaling restarts no node.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-nodes
  namespace: {{ quote .Release.Namespace }}
data:
  {{- range $n := until 15 }}
  {{- $nodes := dict }}
  {{- range max 3 (add1 $n) | int | until }}
    {{- $_ := set $nodes (print $.Release.Name "-" .) (include "actors.address" (list $ .)) }}
  {{- end }}
  appsettings.{{ $.Release.Name }}-{{ $n }}.json: |
    { "Orleans": { "Clustering": {
      "Join": {{ ge $n 3 }}, "Restore": {{ and (lt $n 3) (not (empty $.Values.restore.enabled)) }}, "Nodes": {{ toJson $nodes }} } } }
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-application
  namespace: {{ quote .Release.Namespace }}
data:
  {{- include "actors.applicationSettings" . | nindent 2 }}
