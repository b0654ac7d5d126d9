# Refuses a replica count that would stop a voter, in each namespace with the label actors/keep-voters=true.
# No folder includes this file, because only an administrator of the whole Kubernetes cluster may apply it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: keep-voters.actors
spec:
  matchConstraints:
    namespaceSelector: { matchLabels: { actors/keep-voters: "true" } }
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [node, node-a, node-b, node-c]
  variables:
    - { name: before, expression: "oldObject.?spec.?replicas.orValue(0)" }
    - { name: after, expression: "object.?spec.?replicas.orValue(0)" }
    - { name: last, expression: "request.name + '-' + string(variables.before - 1)" }
    - { name: isRemoved, expression: "object.metadata.?annotations[?'actors/removed'].orValue('') == variables.last" }
    # A stopped cluster does not go unnoticed, but a stopped zone can.
    - { name: stopsCluster, expression: "variables.after == 0 && !request.name.matches('^node-[abc]$')" }
    - name: advice
      expression: >-
        'run "actors remove ' + variables.last + '", annotate the StatefulSet with actors/removed=' + variables.last + ', and apply'
  validations:
    - expression: "variables.after >= variables.before - (variables.isRemoved ? 1 : 0) || variables.stopsCluster"
      messageExpression: "'Fewer replicas would take a voter away. Remove one node at a time: ' + variables.advice"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: keep-voters.actors
spec:
  policyName: keep-voters.actors
  validationActions: [Deny]
