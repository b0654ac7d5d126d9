{{- /* (list $ KIND FILES PATCH...): the first manifest of a kind in each file of kubernetes/, merged, with the patches on top. */}}
{{- define "actors.manifest" }}
  {{- $result := dict }}
  {{- range $file := splitList " " (index . 2) }}
    {{- range (first $).Files.Get (print "kubernetes/" $file) | splitList "\n---" }}
      {{- if eq (fromYaml .).kind (index $ 1) }}
        {{- include "actors.merge" (list $result (fromYaml .)) }}
        {{- break }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range slice . 3 }}
    {{- with (fromYaml .).Error }}{{ fail . }}{{ end }}
    {{- include "actors.merge" (list $result (fromYaml .)) }}
  {{- end }}
  {{- toYaml $result }}
{{- end }}

{{- /* (list TARGET PATCH): changes the target as Kustomize would. Null deletes a key, and the lists named below merge by name. */}}
{{- define "actors.merge" }}
  {{- $target := first . }}
  {{- range $key, $new := last . }}
    {{- $old := get $target $key }}
    {{- if kindIs "invalid" $new }}
      {{- $_ := unset $target $key }}
    {{- else if and $old (kindIs "map" $new) }}
      {{- include "actors.merge" (list $old $new) }}
    {{- else if and $old (has $key (list "containers" "env" "variables" "volumes" "volumeMounts")) }}
      {{- range $item := $new }}
        {{- $same := dict }}
        {{- range $old }}{{ if eq .name $item.name }}{{ $same = . }}{{ end }}{{ end }}
        {{- if not $same }}{{ $old = append $old $same }}{{ end }}
        {{- include "actors.merge" (list $same $item) }}
        {{- if eq (get $item "$patch") "delete" }}{{ $old = without $old $same }}{{ end }}
      {{- end }}
      {{- $_ := set $target $key $old }}
    {{- else }}
      {{- $_ := set $target $key $new }}
    {{- end }}
  {{- end }}
{{- end }}
