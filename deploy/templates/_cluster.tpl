{{- /* What Helm sees of the cluster, for guards.yaml, the notes, and the names of jobs. "helm template" sees nothing. */}}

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
    {{- end }}
    {{- range untilStep $replicas $most 1 }}
      {{- if include "actors.claimSize" (list $ .) }}{{ $voters = add1 . }}{{ end }}
    {{- end }}
  {{- end }}
  {{- max $voters $replicas }}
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

{{- /* (list $ PLAIN HASHED HASH): whether a job can have its plain name, which the manual uses. Only a visible cluster can tell. */}}
{{- define "actors.mayKeepName" }}
  {{- $jobs := lookup "batch/v1" "Job" (first .).Release.Namespace "" }}
  {{- $may := hasKey $jobs "items" }}
  {{- range $jobs.items }}
    {{- $differs := and (eq .metadata.name (index $ 1)) (ne (dig "metadata" "labels" "actors/hash" "" .) (last $)) }}
    {{- if or $differs (eq .metadata.name (index $ 2)) }}{{ $may = false }}{{ end }}
  {{- end }}
  {{- if $may }}yes{{ end }}
{{- end }}
