{{- $pod := include "actors.commands" (list . (list (list "sync" "--wait=4m") (list "status"))) | fromYaml }}
# Passes if all nodes answer with TLS, and have all confirmed writes.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  namespace: {{ quote .Release.Namespace }}
  labels: {{ toJson $pod.metadata.labels }}
  annotations: { helm.sh/hook: test, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded" }
spec:
  {{- toYaml $pod.spec | nindent 2 }}
