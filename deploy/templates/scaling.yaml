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
{{- if .Values.admissionPolicy }}
{{- $name := print .Release.Name "." .Release.Namespace ".actors" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
spec:
  matchConstraints:
    namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ quote .Release.Namespace }} } }
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [{{ .Release.Name }}]
  variables:
    - { name: after, expression: "object.?spec.?replicas.orValue(0)" }
    - { name: before, expression: "oldObject.?spec.?replicas.orValue(0) == 0 ? {{ .Values.replicas }} : oldObject.spec.replicas" }
    - { name: removed, expression: "object.metadata.?annotations[?'actors/removed'].orValue('')" }
  validations:
    # Zero stops the whole cluster, which does not go unnoticed.
    - expression: >-
        variables.after == 0 || variables.after >= variables.before ||
        (variables.after == variables.before - 1 && variables.removed == '{{ .Release.Name }}-' + string(variables.after))
      message: Fewer replicas would take a voter away. Remove one node at a time with helm upgrade --set replicas=N,remove={{ .Release.Name }}-N
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
