{{- $additions := list }}
{{- range untilStep 3 (int .Values.replicas) 1 }}
  {{- $additions = append $additions (list "add" (print $.Release.Name "-" . "=" (include "actors.address" (list $ .)))) }}
{{- end }}
{{- if and $additions (lt (include "actors.replicasBefore" . | int) (int .Values.replicas)) }}
{{- $pod := include "actors.commands" (list . $additions) | fromYaml }}
{{- $_ := set $pod.spec "restartPolicy" "OnFailure" }}
# Not a hook: with --wait, a hook would wait for the new pods, which are ready only after this job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-add-{{ .Release.Revision }}
spec:
  backoffLimit: 20
  template:
    {{- toYaml $pod | nindent 4 }}
{{- end }}
{{- with include "actors.removed" . }}
---
# If the cluster refuses, the upgrade fails before the pod ends.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $.Release.Name }}-remove
  annotations: { helm.sh/hook: "pre-upgrade,pre-rollback", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded" }
spec:
  backoffLimit: 2
  template:
    {{- include "actors.commands" (list $ (list (list "remove" .))) | nindent 4 }}
{{- end }}
