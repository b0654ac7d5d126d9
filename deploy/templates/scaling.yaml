{{- define "actors.add" }}
{{- $additions := list }}
{{- range untilStep 3 (int .Values.replicas) 1 }}
  {{- $additions = append $additions (list "add" (print $.Release.Name "-" . "=" (include "actors.address" (list $ .)))) }}
{{- end }}
{{- $pod := include "actors.commands" (list . $additions) | fromYaml }}
{{- $_ := set $pod.spec "restartPolicy" "OnFailure" }}
spec:
  # A new pod may wait days for a machine, and a failed job would stay failed in the next upgrade.
  backoffLimit: 1000000
  template: {{ toJson $pod }}
{{- end }}

{{- define "actors.remove" }}
{{- $node := include "actors.named" . }}
{{- $pod := include "actors.commands" (list . (list (list "remove" $node))) | fromYaml }}
{{- $gone := dict "name" "ACTORS_UNLESS_GONE" "value" (printf "%s.%s." $node (include "actors.domain" .)) }}
{{- include "actors.merge" (list (first $pod.spec.containers) (dict "env" (list $gone))) }}
metadata:
  annotations: { helm.sh/hook: "pre-upgrade,pre-rollback", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded" }
spec:
  backoffLimit: 2
  ttlSecondsAfterFinished: 3600
  template: {{ toJson $pod }}
{{- end }}

{{- if gt (int .Values.replicas) 3 }}
# Adds the nodes that the cluster lacks. Not a hook: with --wait, a hook would wait for the new pods, which are ready only after this job.
{{ include "actors.job" (list . "add" (include "actors.add" . | fromYaml)) }}
{{- end }}
{{- if include "actors.named" . }}
---
# If the cluster refuses, the upgrade fails before the pod ends. Once the pod is gone, the job needs no cluster.
{{ include "actors.job" (list . "remove" (include "actors.remove" . | fromYaml)) }}
{{- end }}
