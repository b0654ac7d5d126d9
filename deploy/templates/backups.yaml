{{- define "actors.chains" }}
metadata:
  name: {{ .Release.Name }}-chains
  namespace: {{ quote .Release.Namespace }}
  annotations:
    helm.sh/resource-policy: keep
    actors/removed: {{ include "actors.named" . | quote }}
    actors/restored: {{ include "actors.restored" . | quote }}
spec: {{ include "actors.claim" .Values.backups.storage }}
{{- end }}

{{- define "actors.follower" }}
{{- $tool := (include "actors.toolPod" . | fromYaml).spec }}
metadata: { name: {{ .Release.Name }}-follower, namespace: {{ quote .Release.Namespace }}, labels: null }
spec:
  selector: { matchLabels: { role: {{ .Release.Name }}-follower } }
  template:
    metadata:
      labels: { role: {{ .Release.Name }}-follower, app.kubernetes.io/instance: {{ .Release.Name }} }
      annotations: { kubectl.kubernetes.io/default-container: follower }
    spec:
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      securityContext: {{ include "actors.user" . }}
      containers:
        - name: follower
          image: {{ include "actors.image" (list . "tool") }}
          env: {{ toJson (first $tool.containers).env }}
          args: [backup, /chains, --follow, --every={{ .Values.backups.every }}, --keep={{ .Values.backups.keep }}]
          volumeMounts: [{{ include "actors.trustMount" . }}]
        - name: copy
          {{- if .Values.backups.offsiteSecret }}
          image: {{ required "An off-site copy needs images.rclone." .Values.images.rclone | quote }}
          env: [{ name: KEEP, value: {{ .Values.backups.keep }} }]
          {{- else }}
          $patch: delete
          {{- end }}
      volumes:
        {{- toYaml $tool.volumes | nindent 8 }}
        {{- if not .Values.tls.trustBundle }}
        - { name: trust, $patch: delete }
        {{- end }}
        - { name: chains, persistentVolumeClaim: { claimName: {{ .Release.Name }}-chains } }
        {{- with .Values.backups.offsiteSecret }}
        - { name: rclone, secret: { secretName: {{ quote . }} } }
        - { name: scripts, configMap: { name: {{ $.Release.Name }}-copy-backups } }
        {{- else }}
        - { name: rclone, $patch: delete }
        - { name: scripts, $patch: delete }
        {{- end }}
{{- end }}

{{ include "actors.manifest" (list . "PersistentVolumeClaim" "continuous/follower.yaml" (include "actors.chains" .)) }}
---
{{ include "actors.manifest" (list . "Deployment" "continuous/follower.yaml" (include "actors.follower" .)) }}
{{- if .Values.backups.offsiteSecret }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-copy-backups
  namespace: {{ quote .Release.Namespace }}
data:
  {{- (.Files.Glob "kubernetes/continuous/copy-backups").AsConfig | nindent 2 }}
{{- end }}
