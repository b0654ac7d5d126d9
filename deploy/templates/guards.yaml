{{- /* Refuses values that would harm the running cluster. Only this file and the notes look at the cluster, and this file renders nothing. */}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $replicas := int .Values.replicas }}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $name }}
{{- $pods := dig "spec" "replicas" 0 $set | int }}

{{- if gt $pods (include "actors.removed" . | empty | ternary 0 1 | add $replicas) }}
  {{- printf "replicas=%d would take a voter from %d nodes. Remove one node at a time: --set replicas=%d,remove=%s-%d"
    $replicas $pods (sub $pods 1) $name (sub $pods 1) | fail }}
{{- end }}

{{- /* A stopped or uninstalled cluster. The chart of 0.8 has noted no count: after its uninstall, each claim counts. */}}
{{- if eq $pods 0 }}
  {{- $chains := lookup "v1" "PersistentVolumeClaim" $namespace (print $name "-chains") }}
  {{- $noted := dig "metadata" "annotations" "actors/replicas" (empty $set | ternary 15 0) $chains | int }}
  {{- range untilStep (sub $noted 1 | int) (sub $replicas 1 | int) -1 }}
    {{- if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-%d" $name .) }}
      {{- print "replicas=" $replicas " would take a voter from the " (add1 .) " nodes whose volumes exist. Start them with --set replicas="
        (add1 .) ", and then remove one node at a time. If " $name "-" . " has left the cluster, delete the claim data-" $name "-" . "." | fail }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range dig "spec" "volumeClaimTemplates" list $set }}
  {{- if ne (include "actors.bytes" .spec.resources.requests.storage) (include "actors.bytes" $.Values.storage.size) }}
    {{- print "Kubernetes cannot change the StatefulSet's storage.size from " .spec.resources.requests.storage ". Enlarge the claims data-"
      $name "-N, run 'kubectl -n " $namespace " delete statefulset " $name " --cascade=orphan', and upgrade again. No pod restarts." | fail }}
  {{- end }}
{{- end }}

{{- if and .Values.restore.enabled (gt $replicas 3) (eq $pods 0) (not (lookup "v1" "PersistentVolumeClaim" $namespace (print "data-" $name "-3"))) }}
  {{- fail "Restore into three nodes. Afterwards set restore.enabled=false, and raise replicas." }}
{{- end }}
{{- if and $pods (not (dig "status" "readyReplicas" 0 $set)) (not .Values.restore.enabled) }}
  {{- range (lookup "batch/v1" "Job" $namespace "").items }}
    {{- if and (regexMatch (printf "^%s-restore(-[0-9a-f]{8})?$" $name) .metadata.name) (not .status.succeeded) }}
      {{- print "The nodes wait for the job " .metadata.name ", which this upgrade would delete. Keep restore.enabled=true, or delete the job."
        | fail }}
    {{- end }}
  {{- end }}
{{- end }}
