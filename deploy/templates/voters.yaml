{{- define "actors.policy" }}
{{- $policy := include "actors.manifest" (list . "ValidatingAdmissionPolicy" "keep-voters.yaml") | fromYaml }}
spec:
  matchConstraints:
    namespaceSelector: { matchLabels: { actors/keep-voters: null, kubernetes.io/metadata.name: {{ quote .Release.Namespace }} } }
    resourceRules: [{{ set (first $policy.spec.matchConstraints.resourceRules) "resourceNames" (list .Release.Name) | toJson }}]
  variables:
    - { name: before, expression: "oldObject.?spec.?replicas.orValue(0) == 0 ? {{ .Values.replicas }} : oldObject.spec.replicas" }
    - { name: advice, expression: "'helm upgrade --set replicas=' + string(variables.before - 1) + ',remove=' + variables.last" }
{{- end }}

{{- if .Values.admissionPolicy }}
{{- $name := print .Release.Name "." .Release.Namespace ".actors" }}
{{- $named := printf "metadata: { name: %s }" $name }}
{{ include "actors.manifest" (list . "ValidatingAdmissionPolicy" "keep-voters.yaml" $named (include "actors.policy" .)) }}
---
{{ include "actors.manifest" (list . "ValidatingAdmissionPolicyBinding" "keep-voters.yaml" $named (printf "spec: { policyName: %s }" $name)) }}
{{- end }}
