{{- define "actors.fetch" }}
{{- $tool := first (include "actors.toolPod" . | fromYaml).spec.containers }}
spec:
  # The restore fails until all nodes run.
  restartPolicy: OnFailure
  initContainers:
    - name: fetch
      image: {{ quote .Values.images.rclone }}
      # The job runs again with later upgrades. The probe only saves the download, so it needs no trust: the tool decides.
      command:
        - sh
        - -c
        - |
          export RCLONE_CONFIG=/rclone/rclone.conf
          for n in 0 1 2; do
            rclone copyurl "https://{{ .Release.Name }}-$n.{{ include "actors.domain" . }}:8080/health/ready" --stdout \
              --no-check-certificate --retries 1 --low-level-retries 1 --contimeout 10s > /dev/null 2>&1 ||
              exec rclone copy offsite: /fetched/backups
          done
          echo "Nothing was fetched, because the nodes serve data already. A restore needs new volumes."
      resources: {{ toJson $tool.resources }}
      securityContext: {{ toJson $tool.securityContext }}
      volumeMounts: [{ name: fetched, mountPath: /fetched }, { name: rclone, mountPath: /rclone, readOnly: true }]
  containers:
    - { name: restore-0, env: [{ name: ACTORS_ONCE, value: "true" }], volumeMounts: [{ name: fetched, mountPath: /fetched }] }
  volumes:
    - name: fetched
      ephemeral: { volumeClaimTemplate: { spec: {{ include "actors.claim" .Values.backups.storage }} } }
    - name: rclone
      secret: { secretName: {{ required "A restore needs backups.offsiteSecret." .Values.backups.offsiteSecret }}, defaultMode: 0440 }
{{- end }}

{{- define "actors.restore" }}
{{- $arguments := concat (list "restore" "/fetched/backups") (.Values.restore.options | default list) }}
{{- $pod := include "actors.commands" (list . (list $arguments)) | fromYaml }}
{{- include "actors.merge" (list $pod (include "actors.fetch" . | fromYaml)) }}
spec:
  backoffLimit: 20
  # The volume holds decrypted backups, which no retention would delete.
  ttlSecondsAfterFinished: 3600
  template: {{ toJson $pod }}
{{- end }}

{{- if .Values.restore.enabled }}
{{ include "actors.job" (list . "restore" (include "actors.restore" . | fromYaml)) }}
{{- end }}
