{{- define "actors.nodes" }}
metadata:
  name: {{ .Release.Name }}
  namespace: {{ quote .Release.Namespace }}
  annotations: { actors/removed: {{ include "actors.named" . | quote }}, actors/replicas: {{ quote .Values.replicas }} }
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ .Values.replicas }}
  selector: {{ include "actors.nodeSelector" . }}
  template:
    metadata:
      labels: { role: {{ .Release.Name }}-node, serves: null, app.kubernetes.io/instance: {{ .Release.Name }} }
    spec:
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      securityContext: {{ include "actors.user" . }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if .Values.rollout.enabled }}
      terminationGracePeriodSeconds: {{ add .Values.rollout.waitSeconds 60 }}
      {{- end }}
      affinity:
        podAntiAffinity:
          {{- $apart := printf "{ topologyKey: kubernetes.io/hostname, labelSelector: %s }" (include "actors.nodeSelector" .) }}
          {{- if .Values.shareMachines }}
          requiredDuringSchedulingIgnoredDuringExecution: null
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ $apart }} }]
          {{- else }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ $apart }}]
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          labelSelector: {{ include "actors.nodeSelector" . }}
          whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" .Values.zones }}
          {{- if .Values.zones }}
          minDomains: 3
          {{- end }}
      containers:
        - name: silo
          image: {{ include "actors.image" (list . "node") }}
          resources: {{ toJson .Values.resources }}
          envFrom: null
          env:
            # Each pod reads its own file of settings.yaml.
            - { name: DOTNET_CONTENTROOT, value: /settings }
            - { name: DOTNET_ENVIRONMENT, value: $(POD) }
            - { name: Orleans__ClusterId, value: {{ quote .Values.clusterId }} }
            - { name: Orleans__Clustering__Tls__CaFile, value: {{ include "actors.caFile" . }} }
            {{- if not .Values.ipv6 }}
            - { name: Orleans__Clustering__ListenAddress, value: 0.0.0.0 }
            - { name: Urls, value: "https://0.0.0.0:8080" }
            {{- end }}
            - name: Orleans__Clustering__Zone
              {{- if .Values.zones }}
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
              {{- else }}
              $patch: delete
              {{- end }}
            {{- if .Values.tls.issuer }}
            - { name: CERTIFICATE, value: own }
            {{- end }}
            {{- range $name, $value := .Values.settings }}
            - { name: {{ quote $name }}, value: {{ quote $value }} }
            {{- end }}
          {{- if .Values.rollout.enabled }}
          readinessProbe: { httpGet: { path: "/health/ready?rollout=1&wait={{ .Values.rollout.waitSeconds }}" } }
          lifecycle: { preStop: { httpGet: { path: "/health/prestop?wait={{ .Values.rollout.waitSeconds }}" } } }
          {{- end }}
          volumeMounts: [{ name: settings, mountPath: /settings, readOnly: true }, {{ include "actors.trustMount" . }}]
      volumes:
        - { name: settings, configMap: { name: {{ .Release.Name }}-nodes } }
        {{- include "actors.certificates" (list . "node/${POD_NAME}" "own") | nindent 8 }}
  volumeClaimTemplates: [{ metadata: { name: data }, spec: {{ include "actors.claim" .Values.storage }} }]
{{- end }}

{{- define "actors.service" }}
metadata: { name: {{ .Release.Name }}, namespace: {{ quote .Release.Namespace }} }
spec: { selector: { role: {{ .Release.Name }}-node } }
{{- end }}

{{- define "actors.budget" }}
metadata: { name: {{ .Release.Name }}, namespace: {{ quote .Release.Namespace }} }
spec: { selector: {{ include "actors.nodeSelector" . }} }
{{- end }}

{{- $files := "nodes/set/nodes.yaml application/pods/node.yaml servers/pods/server.yaml" }}
{{- if .Values.rollout.enabled }}{{ $files = print $files " rollout/probes.yaml" }}{{ end }}
{{ include "actors.manifest" (list . "StatefulSet" $files (include "actors.nodes" .)) }}
---
{{ include "actors.manifest" (list . "Service" "nodes/common/services.yaml" (include "actors.service" .)) }}
---
{{ include "actors.manifest" (list . "PodDisruptionBudget" "nodes/common/services.yaml" (include "actors.budget" .)) }}
