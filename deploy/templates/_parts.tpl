{{- define "actors.domain" }}{{ .Release.Name }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}{{ end }}

{{- /* (list $ NUMBER) */}}
{{- define "actors.address" }}{{ (first .).Release.Name }}-{{ last . }}.{{ include "actors.domain" (first .) }}:7100{{ end }}

{{- /* (list $ node|tool). A tag cannot hold the plus sign of a version. */}}
{{- define "actors.image" }}
  {{- $images := (first .).Values.images }}
  {{- $default := printf "actors-%s:1" (last .) }}
  {{- with $images.registry }}
    {{- $default = printf "%s/actors-%s:%s" (trimSuffix "/" .) (last $) (replace "+" "_" (first $).Chart.AppVersion) }}
  {{- end }}
  {{- get $images (last .) | default $default | quote }}
{{- end }}

{{- define "actors.nodeSelector" }}{ matchLabels: { role: {{ .Release.Name }}-node } }{{ end }}

{{- /* The number of pods before this upgrade; 0 if unknown. */}}
{{- define "actors.replicasBefore" }}
  {{- dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name) }}
{{- end }}

{{- /* The node that this upgrade removes, if any. */}}
{{- define "actors.removed" }}
  {{- $before := include "actors.replicasBefore" . | int }}
  {{- $after := int .Values.replicas }}
  {{- $isNamed := eq .Values.remove (print .Release.Name "-" $after) }}
  {{- if and $isNamed (or (eq $before 0) (eq (sub $before 1) $after)) }}
    {{- .Values.remove }}
  {{- else if gt $before $after }}
    {{- $last := sub $before 1 }}
    {{- printf "replicas=%d would take a voter from %d nodes. Remove one node at a time: --set replicas=%d,remove=%s-%d"
      $after $before $last .Release.Name $last | fail }}
  {{- end }}
{{- end }}

{{- define "actors.claim" -}}
{ accessModes: [ReadWriteOnce], resources: { requests: { storage: {{ .size }} } }{{ with .class }}, storageClassName: {{ . }}{{ end }} }
{{- end }}

{{- /* (list $ ROLE/NAME FILE): a patch for the volume of a pod's certificate. */}}
{{- define "actors.certificates" }}
{{- $values := (first .).Values }}
{{- if eq (empty $values.tls.secret) (empty $values.tls.issuer) }}{{ fail "Set either tls.secret or tls.issuer." }}{{ end -}}
- name: certificates
  {{- if $values.tls.secret }}
  secret: { secretName: {{ quote $values.tls.secret }} }
  {{- else }}
  secret: null
  csi:
    driver: csi.cert-manager.io
    readOnly: true
    volumeAttributes:
      csi.cert-manager.io/issuer-name: {{ quote $values.tls.issuer }}
      csi.cert-manager.io/uri-sans: actors://{{ $values.clusterId }}/{{ index . 1 }}
      {{- if hasPrefix "node/" (index . 1) }}
      csi.cert-manager.io/dns-names: {{ include "actors.domain" (first .) }}
      csi.cert-manager.io/key-usages: digital signature,server auth,client auth
      {{- else }}
      csi.cert-manager.io/key-usages: digital signature,client auth
      {{- end }}
      csi.cert-manager.io/fs-group: "1654"
      csi.cert-manager.io/ca-file: ca.pem
      csi.cert-manager.io/certificate-file: {{ last . }}.pem
      csi.cert-manager.io/privatekey-file: {{ last . }}.key
  {{- end }}
{{- end }}

{{- /* The template of a pod that runs the tool: that of the nightly job, without its volume. */}}
{{- define "actors.toolPod" }}
  {{- $pod := (include "actors.manifest" (list . "CronJob" "nodes/common/backup.yaml") | fromYaml).spec.jobTemplate.spec.template }}
  {{- include "actors.merge" (list $pod (include "actors.toolPatch" . | fromYaml)) }}
  {{- toYaml $pod }}
{{- end }}

{{- define "actors.toolPatch" }}
metadata:
  labels: { role: {{ .Release.Name }}-tool, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
  containers:
    - name: backup
      image: {{ include "actors.image" (list . "tool") }}
      env:
        - name: ACTORS_NODE
          value: {{ range until 3 }}{{ if . }},{{ end }}{{ include "actors.address" (list $ .) }}{{ end }}
      volumeMounts: [{ name: backups, $patch: delete }]
  volumes:
    - { name: backups, $patch: delete }
    {{- include "actors.certificates" (list . "operator/backup" "backup") | nindent 4 }}
{{- end }}

{{- /* (list $ COMMANDS): the template of a pod that runs commands of the tool in turn. Each command is a list of arguments. */}}
{{- define "actors.commands" }}
  {{- $pod := include "actors.toolPod" (first .) | fromYaml }}
  {{- $steps := list }}
  {{- range $i, $arguments := last . }}
    {{- $step := dict "name" (print (first $arguments) "-" $i) "args" (append $arguments "--connect-timeout=30") }}
    {{- $steps = append $steps (mergeOverwrite (deepCopy (first $pod.spec.containers)) $step) }}
  {{- end }}
  {{- $_ := set $pod.spec "initContainers" (initial $steps) }}
  {{- $_ := set $pod.spec "containers" (list (last $steps)) }}
  {{- toYaml $pod }}
{{- end }}

{{- /* The first three nodes always exist, and tell the others. So this list never changes. */}}
{{- define "actors.applicationSettings" -}}
Orleans__ClusterId: {{ quote .Values.clusterId }}
Orleans__Clustering__ProviderType: WriteOnce
Orleans__Clustering__Votes: "false"
Orleans__Clustering__StartTimeout: "00:00:00"
{{- range until 3 }}
Orleans__Clustering__Nodes__{{ $.Release.Name }}-{{ . }}: {{ include "actors.address" (list $ .) }}
{{- end }}
Orleans__Clustering__Tls__CaFile: /certificates/ca.pem
Orleans__Clustering__Tls__CertificateFile: /certificates/guest.pem
Orleans__Clustering__Tls__KeyFile: /certificates/guest.key
{{- end }}
