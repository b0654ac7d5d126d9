{{- /* What Helm sees of the cluster, for guards.yaml, the notes, and what releases of 0.8 rely on. "helm template" sees nothing. */}}

{{- define "actors.liveSet" }}{{ lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | toJson }}{{ end }}

{{- /* (list $ NUMBER): the size of a node's claim; empty if there is no such claim. */}}
{{- define "actors.claimSize" }}
  {{- $release := (first .).Release }}
  {{- lookup "v1" "PersistentVolumeClaim" $release.Namespace (printf "data-%s-%d" $release.Name (last .))
    | dig "spec" "resources" "requests" "storage" "" }}
{{- end }}

{{- /* The annotations of the backups' claim, which outlive an uninstall. */}}
{{- define "actors.kept" }}
  {{- lookup "v1" "PersistentVolumeClaim" .Release.Namespace (print .Release.Name "-chains") | dig "metadata" "annotations" dict | toJson }}
{{- end }}

{{- /* The number of voters: the pods, or else the claims of the nodes that are not known to have left. At least replicas. */}}
{{- define "actors.voters" }}
  {{- $set := include "actors.liveSet" . | fromJson }}
  {{- $replicas := int .Values.replicas }}
  {{- $voters := dig "spec" "replicas" 0 $set | int }}
  {{- if eq $voters 0 }}
    {{- $notes := dig "metadata" "annotations" (include "actors.kept" . | fromJson) $set }}
    {{- $most := 15 }}
    {{- if hasKey $notes "actors/replicas" }}
      {{- $most = get $notes "actors/replicas" | int }}
    {{- else if eq (get $notes "actors/removed") (print .Release.Name "-" $replicas) }}
      {{- $most = $replicas }}
    {{- else if $set }}
      {{- /* The chart of 0.8 has noted no count. Its policy refuses any lower count but that of a removal. */}}
      {{- $most = include "actors.named" . | empty | ternary 0 1 | add $replicas | int }}
    {{- end }}
    {{- range untilStep $replicas $most 1 }}
      {{- if include "actors.claimSize" (list $ .) }}{{ $voters = add1 . }}{{ end }}
    {{- end }}
  {{- end }}
  {{- max $voters $replicas }}
{{- end }}

{{- /*
An exception to rendering from the values alone. A release of 0.8 may keep "remove" or "restore.enabled" from long ago, and pin a tool
that cannot repeat these jobs. So a job with nothing to do is omitted in the first upgrade from 0.8, and while --reuse-values keeps its values.
*/}}
{{- define "actors.hasOldTool" }}
  {{- $set := include "actors.liveSet" . | fromJson }}
  {{- $isOld := or (not (dig "metadata" "annotations" "actors/replicas" "" $set)) (not (hasKey .Values.images "registry")) }}
  {{- if and $set $isOld (or .Values.images.tool (not .Values.images.registry)) }}true{{ end }}
{{- end }}

{{- define "actors.omitsRemove" }}
  {{- if and (include "actors.named" .) (include "actors.hasOldTool" .) (eq (include "actors.voters" . | int) (int .Values.replicas)) }}true{{ end }}
{{- end }}

{{- define "actors.omitsRestore" }}
  {{- if and .Values.restore.enabled (include "actors.hasOldTool" .) }}
    {{- $set := include "actors.liveSet" . | fromJson }}
    {{- if or (dig "status" "readyReplicas" 0 $set) (not $set.spec.replicas) }}true{{ end }}
  {{- end }}
{{- end }}

{{- /* The bytes of a quantity. Kubernetes stores 1.2Ti in thousandths, with the suffix m. */}}
{{- define "actors.bytes" }}
  {{- $unit := regexFind "[mkKMGTP]i?$" . }}
  {{- $bytes := trimSuffix $unit . | float64 }}
  {{- range get (dict "k" 1 "K" 1 "M" 2 "G" 3 "T" 4 "P" 5) (trunc 1 $unit) | int | until }}
    {{- $bytes = mulf $bytes (ternary 1024 1000 (hasSuffix "i" $unit)) }}
  {{- end }}
  {{- divf $bytes (ternary 1000 1 (eq $unit "m")) | int64 }}
{{- end }}

{{- /* (list $ PLAIN HASHED HASH): whether a job can have its plain name, which scripts for 0.8 use. Only a visible cluster can tell. */}}
{{- define "actors.mayKeepName" }}
  {{- $jobs := lookup "batch/v1" "Job" (first .).Release.Namespace "" }}
  {{- $may := hasKey $jobs "items" }}
  {{- range $jobs.items }}
    {{- $differs := and (eq .metadata.name (index $ 1)) (ne (dig "metadata" "labels" "actors/hash" "" .) (last $)) }}
    {{- if or $differs (eq .metadata.name (index $ 2)) }}{{ $may = false }}{{ end }}
  {{- end }}
  {{- if $may }}yes{{ end }}
{{- end }}
