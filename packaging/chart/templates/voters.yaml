apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
spec:
  maxUnavailable: 1 # keeps a quorum
  selector:
    matchLabels: {app: "{{ .Release.Name }}"}
    matchExpressions: [{key: vote, operator: DoesNotExist}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {app: "{{ .Release.Name }}"}
spec:
  serviceName: {{ .Release.Name }}-nodes
  replicas: {{ .Values.voters }}
  podManagementPolicy: Parallel # a new cluster forms once all nodes in --join are running
  # A rolling update ignores the disruption budget and can stop a voter while another is unready.
  # Restart voters as docs/operations/upgrades.md describes.
  # null clears the default of an existing set. Server-side apply needs the patch in docs/operations/upgrades.md.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: "{{ .Release.Name }}"}
  template:
    {{- include "scrip.overlay" (dict "root" . "pod" (include "scrip.voterPod" .)) | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: "{{ .Values.storage.size }}"} # immutable: see "Grow a volume" in docs/operations/capacity.md

{{- define "scrip.voterPod" -}}
metadata:
  labels: {app: "{{ .Release.Name }}"}
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {app: "{{ .Release.Name }}"}
            matchExpressions: [{key: vote, operator: DoesNotExist}]
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels: {app: "{{ .Release.Name }}"}
        matchExpressions: [{key: vote, operator: DoesNotExist}]
  {{- include "scrip.pod" (dict "root" . "isVoter" true) | nindent 2 }}
{{- end }}
