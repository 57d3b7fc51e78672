{{- if .Values.autoscaling.enabled }}
# Non-voting nodes serve requests, need no persistent disk, and can stop at any time.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-peak
  labels: {app: "{{ .Release.Name }}", vote: "no"}
spec:
  serviceName: {{ .Release.Name }}-nodes
  # No replicas: kubectl apply would override the autoscaler.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: "{{ .Release.Name }}", vote: "no"}
  template:
    {{- include "scrip.overlay" (dict "root" . "pod" (include "scrip.peakPod" .)) | nindent 4 }}
{{- end }}

{{- define "scrip.peakPod" -}}
metadata:
  labels: {app: "{{ .Release.Name }}", vote: "no"}
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: "{{ .Release.Name }}"}
  {{- include "scrip.pod" (dict "root" . "isVoter" false) | nindent 2 }}
{{- end }}
