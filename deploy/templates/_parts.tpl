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

{{- /* The node that the values name as removed, if it fits the count. */}}
{{- define "actors.named" }}
  {{- if eq (toString .Values.remove) (print .Release.Name "-" .Values.replicas) }}{{ .Values.remove }}{{ end }}
{{- end }}

{{- /* What the values restore; empty if nothing. */}}
{{- define "actors.restored" }}{{ if .Values.restore.enabled }}{{ .Values.restore.options | default list | toJson }}{{ end }}{{ end }}

{{- define "actors.claim" -}}
{ accessModes: [ReadWriteOnce], resources: { requests: { storage: {{ .size }} } }{{ with .class }}, storageClassName: {{ quote . }}{{ end }} }
{{- end }}

{{- /* A patch for the securityContext of a pod. The key may be null. */}}
{{- define "actors.user" }}
  {{- $id := .Values.userId | default 1654 }}
  {{- $id = ternary nil (int $id) (kindIs "string" $id) }}
  {{- toJson (dict "runAsUser" $id "runAsGroup" $id "fsGroup" $id) }}
{{- end }}

{{- define "actors.caFile" }}{{ ternary "/certificates" "/trust" (empty .Values.tls.trustBundle) }}/ca.pem{{ end }}

{{- /* A patch for the volumeMounts of a container with a certificate. */}}
{{- define "actors.trustMount" -}}
{ name: trust, {{ if .Values.tls.trustBundle }}mountPath: /trust, readOnly: true{{ else }}$patch: delete{{ end }} }
{{- end }}

{{- /* (list $ ROLE/NAME FILE): a patch for the volumes of a pod's certificate, and of the CAs that the pod trusts. */}}
{{- define "actors.certificates" }}
{{- $values := (first .).Values }}
{{- if eq (empty $values.tls.secret) (empty $values.tls.issuer) }}{{ fail "Set either tls.secret or tls.issuer." }}{{ end -}}
{{- with $values.tls.trustBundle }}
- { name: trust, configMap: { name: {{ quote . }}, items: [{ key: ca.pem, path: ca.pem }] } }
{{- end }}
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
      {{- with $values.tls.issuerKind }}
      csi.cert-manager.io/issuer-kind: {{ quote . }}
      {{- end }}
      {{- with $values.tls.issuerGroup }}
      csi.cert-manager.io/issuer-group: {{ quote . }}
      {{- end }}
      {{- /* Renewed each week. By default, a pod would keep a certificate for 60 days, and the CA that came with it may expire after 30. */}}
      csi.cert-manager.io/duration: 720h
      csi.cert-manager.io/renew-before: 552h
      csi.cert-manager.io/uri-sans: actors://{{ $values.clusterId }}/{{ index . 1 }}
      {{- if hasPrefix "node/" (index . 1) }}
      csi.cert-manager.io/dns-names: {{ include "actors.domain" (first .) }}
      csi.cert-manager.io/key-usages: digital signature,server auth,client auth
      {{- else }}
      csi.cert-manager.io/key-usages: digital signature,client auth
      {{- end }}
      {{- with (include "actors.user" (first .) | fromJson).fsGroup }}
      csi.cert-manager.io/fs-group: {{ int . | quote }}
      {{- end }}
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
  securityContext: {{ include "actors.user" . }}
  containers:
    - name: backup
      image: {{ include "actors.image" (list . "tool") }}
      env:
        - name: ACTORS_NODE
          value: {{ range until 3 }}{{ if . }},{{ end }}{{ include "actors.address" (list $ .) }}{{ end }}
        - { name: ACTORS_TLS_CA, value: {{ include "actors.caFile" . }} }
      volumeMounts: [{ name: backups, $patch: delete }, {{ include "actors.trustMount" . }}]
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

{{- /* (list $ TASK JOB): completes a job. Kubernetes refuses to change a job's pod, so other values give the job another name. */}}
{{- define "actors.job" }}
  {{- $release := (first .).Release }}
  {{- $hash := toJson (last .) | sha256sum | trunc 8 }}
  {{- $plain := print $release.Name "-" (index . 1) }}
  {{- $name := printf "%s-%s" ($plain | trunc 54 | trimSuffix "-") $hash }}
  {{- if and (ne (index . 1) "add") (include "actors.mayKeepName" (list (first .) $plain $name $hash)) }}{{ $name = $plain }}{{ end }}
  {{- $labels := dict "app.kubernetes.io/instance" $release.Name "app.kubernetes.io/component" (index . 1) "actors/hash" $hash }}
  {{- $metadata := dict "name" $name "namespace" $release.Namespace "labels" $labels }}
  {{- merge (dict "apiVersion" "batch/v1" "kind" "Job" "metadata" $metadata) (last .) | toYaml }}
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
