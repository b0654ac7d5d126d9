{{- /* Refuses values that would harm the cluster. This file renders nothing. */}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $replicas := int .Values.replicas }}
{{- $set := include "actors.liveSet" . | fromJson }}
{{- $pods := dig "spec" "replicas" 0 $set | int }}
{{- $serves := dig "status" "readyReplicas" 0 $set }}
{{- $voters := include "actors.voters" . | int }}
{{- $last := printf "%s-%d" $name (sub $voters 1) }}

{{- if and (gt $voters $replicas) (not $pods) }}
  {{- print "replicas=" $replicas " would take a voter away: volumes of " $voters " nodes exist. Start the nodes with --set replicas=" $voters
    ", and then remove one at a time. If " $last " has left the cluster, delete the claim data-" $last "." | fail }}
{{- else if gt $voters (include "actors.named" . | empty | ternary 0 1 | add $replicas) }}
  {{- printf "replicas=%d would take a voter from %d nodes. Remove one node at a time: --set replicas=%d,remove=%s"
    $replicas $voters (sub $voters 1) $last | fail }}
{{- end }}

{{- if and .Values.tls.issuer (not .Values.tls.secret) (not .Values.tls.trustBundle) (not .Values.tls.caKeepsKey) }}
  {{- print "tls.issuer needs tls.trustBundle, a ConfigMap whose ca.pem has the issuer's root CA. Otherwise the nodes lose their quorum when that "
    "CA gets a new key, as cert-manager does by default at a renewal. If the root CA never gets a new key, set tls.caKeepsKey=true instead." | fail }}
{{- end }}

{{- range dig "spec" "volumeClaimTemplates" list $set }}
  {{- if ne (include "actors.bytes" .spec.resources.requests.storage) (include "actors.bytes" $.Values.storage.size) }}
    {{- print "Kubernetes cannot change storage.size of an existing StatefulSet, which has " .spec.resources.requests.storage
      ". Enlarge the claims data-" $name "-N, run 'kubectl -n " $namespace " delete statefulset " $name " --cascade=orphan', and upgrade again."
      | fail }}
  {{- end }}
{{- end }}

{{- if .Values.restore.enabled }}
  {{- if and (gt $replicas 3) (not $serves) (not (include "actors.claimSize" (list . 3))) }}
    {{- fail "Restore into three nodes. Afterwards set restore.enabled=false, and raise replicas." }}
  {{- end }}
  {{- $restored := include "actors.restored" . }}
  {{- $isOther := ne $restored (include "actors.kept" . | fromJson | dig "actors/restored" $restored) }}
  {{- if and $isOther (or $serves (not $set)) (include "actors.claimSize" (list . 0)) }}
    {{- print "A restore needs new volumes, and data-" $name "-0 is in use. To give up the cluster's data, uninstall the release, and delete the "
      "claims data-" $name "-N. To keep the data, set restore.enabled=false." | fail }}
  {{- end }}
{{- else if and $pods (not $serves) }}
  {{- range (lookup "batch/v1" "Job" $namespace "").items }}
    {{- $labels := .metadata.labels | default dict }}
    {{- $restores := or (eq (get $labels "app.kubernetes.io/component") "restore") (eq .metadata.name (print $name "-restore")) }}
    {{- if and $restores (eq (get (.metadata.annotations | default dict) "meta.helm.sh/release-name") $name) (not .status.succeeded) }}
      {{- print "The nodes wait for the job " .metadata.name ", which this upgrade would delete. Keep restore.enabled=true, or delete the job."
        | fail }}
    {{- end }}
  {{- end }}
{{- end }}
