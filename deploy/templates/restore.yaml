{{- define "actors.fetch" }}
{{- $tool := first (include "actors.toolPod" . | fromYaml).spec.containers }}
spec:
  # The restore fails until all nodes run.
  restartPolicy: OnFailure
  initContainers:
    - name: fetch
      image: {{ quote .Values.images.rclone }}
      command: [rclone, copy, --config=/rclone/rclone.conf, "offsite:", /fetched/backups]
      resources: {{ toJson $tool.resources }}
      securityContext: {{ toJson $tool.securityContext }}
      volumeMounts: [{ name: fetched, mountPath: /fetched }, { name: rclone, mountPath: /rclone, readOnly: true }]
  containers: [{ name: restore-0, volumeMounts: [{ name: fetched, mountPath: /fetched }] }]
  volumes:
    - name: fetched
      ephemeral: { volumeClaimTemplate: { spec: {{ include "actors.claim" .Values.backups.storage }} } }
    - name: rclone
      secret: { secretName: {{ required "A restore needs backups.offsiteSecret." .Values.backups.offsiteSecret }}, defaultMode: 0440 }
{{- end }}

{{- if and .Values.restore.enabled .Release.IsInstall }}
{{- if gt (int .Values.replicas) 3 }}{{ fail "Restore into three nodes, and raise replicas afterwards." }}{{ end }}
{{- $pod := include "actors.commands" (list . (list (concat (list "restore" "/fetched/backups") .Values.restore.options))) | fromYaml }}
{{- include "actors.merge" (list $pod (include "actors.fetch" . | fromYaml)) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-restore
spec:
  backoffLimit: 20
  # The volume holds decrypted backups, which no retention would delete.
  ttlSecondsAfterFinished: 3600
  template:
    {{- toYaml $pod | nindent 4 }}
{{- end }}
