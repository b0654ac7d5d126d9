{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
spec:
  podSelector: {{ include "actors.nodeSelector" . }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: silo }, { port: gateway }, { port: cluster }, { port: http }]
      from:
        - podSelector: { matchLabels: { app.kubernetes.io/instance: {{ .Release.Name }} } }
        {{- range .Values.networkPolicy.clients }}
        - {{ toJson . }}
        {{- end }}
    {{- with .Values.networkPolicy.monitors }}
    - ports: [{ port: http }]
      from: {{ toJson . }}
    {{- end }}
{{- end }}
