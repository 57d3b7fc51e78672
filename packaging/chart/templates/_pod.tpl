{{/* scrip.pod is the part of a pod's spec that all nodes share. It takes root and isVoter. */}}
{{- define "scrip.pod" -}}
{{- $name := .root.Release.Name -}}
{{- $values := .root.Values -}}
{{- $archive := $values.archive | default dict -}}
{{- $archiveCache := $archive.cache -}}
{{- $backupTo := $values.backup.to -}}
{{- $backupSecret := $values.backup.secret | default (print $name "-backup") -}}
{{- if not $backupTo }}{{ fail "backup.to is required: an s3:// URL, secret to read SCRIP_BACKUP_TO from the backup's secret, or none to run without a backup" }}{{ end -}}
{{- if and $archiveCache (not $archive.to) }}{{ fail "archive.cache needs archive.to" }}{{ end -}}
{{- if not .isVoter }}{{ $archiveCache = $values.autoscaling.archiveCache | default $archiveCache }}{{ end -}}
{{- include "scrip.checkArchiveFits" (dict "root" .root "isVoter" .isVoter "cache" $archiveCache) -}}
terminationGracePeriodSeconds: 60 # --stop-after, then --shutdown-timeout, then the end of a backup
automountServiceAccountToken: false
{{- with $values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  {{- if .isVoter }}
  fsGroupChangePolicy: OnRootMismatch
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
containers:
  - name: scrip
    image: {{ $values.image.repository }}:{{ $values.image.tag | default .root.Chart.AppVersion }}
    args:
      - serve
      {{- if not .isVoter }}
      - --no-vote
      {{- end }}
      - --data=/data/scrip
      - --http-addr=0.0.0.0:8080
      - --ops-addr=0.0.0.0:8081
      - --ops-token=auto
      # Requests keep arriving for a few seconds after Kubernetes signals the pod.
      - --stop-after=5s
      - --node-id=$(POD_NAME)
      - --cluster-addr=0.0.0.0:8082
      - --cluster-advertise=$(POD_NAME).{{ $name }}-nodes:8082
      - --join={{ range $i := until 3 }}{{ if $i }},{{ end }}{{ $name }}-{{ $i }}.{{ $name }}-nodes:8082{{ end }}
      - --cluster-ca=/certificates/ca.crt
      - --cluster-cert=/certificates/$(POD_NAME).crt
      - --cluster-key=/certificates/$(POD_NAME).key
      {{- with $archive.to }}
      - {{ print "--archive-to=" . | quote }}
      {{- end }}
      {{- with $archiveCache }}
      - {{ print "--archive-cache=" . | quote }}
      {{- end }}
      {{- if ne $backupTo "secret" }}
      - {{ print "--backup-to=" $backupTo | quote }}
      {{- end }}
      {{- with $values.backup.keep }}
      - {{ print "--backup-keep=" . | quote }}
      {{- end }}
      {{- range $values.extraArgs }}
      - {{ quote . }}
      {{- end }}
    envFrom: # the backup's credentials
      - secretRef:
          name: {{ quote $backupSecret }}
          optional: {{ not (or $values.backup.secret (ne $backupTo "none")) }}
    env:
      - name: POD_NAME
        valueFrom: {fieldRef: {fieldPath: metadata.name}}
      {{- if eq $backupTo "secret" }}
      - name: SCRIP_BACKUP_TO # an s3:// URL, or none to run without a backup
        valueFrom: {secretKeyRef: {name: {{ quote $backupSecret }}, key: SCRIP_BACKUP_TO}}
      {{- end }}
      {{- if .isVoter }}
      - name: SCRIP_APP_ID
        valueFrom: {secretKeyRef: {name: {{ $name }}-key, key: app-id}}
      - name: SCRIP_APP_TOKEN
        valueFrom: {secretKeyRef: {name: {{ $name }}-key, key: app-token}}
      {{- end }}
    ports:
      - {name: http, containerPort: 8080}
      - {name: ops, containerPort: 8081}
      - {name: cluster, containerPort: 8082}
    # A node that is starting or catching up is live but not ready: it gets no requests, and is not restarted.
    livenessProbe:
      httpGet: {path: /livez, port: ops}
      periodSeconds: 10
      timeoutSeconds: 5
      failureThreshold: 6
    readinessProbe:
      httpGet: {path: /readyz, port: {{ ternary "ops" "http" .isVoter -}} }
      periodSeconds: 2
      timeoutSeconds: 2
      failureThreshold: 2
    resources:
      {{- include "scrip.resources" . | nindent 6 }}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    volumeMounts:
      - {name: data, mountPath: /data}
      - {name: tmp, mountPath: /tmp}
      - {name: certificates, mountPath: /certificates, readOnly: true}
volumes:
  {{- if not .isVoter }}
  - name: data
    emptyDir: {sizeLimit: "{{ include "scrip.peakStorage" .root }}"}
  {{- end }}
  - name: tmp
    emptyDir: {sizeLimit: 2Gi} # an import from standard input, and its rejected rows
  - name: certificates
    secret: {secretName: {{ $name }}-nodes, defaultMode: 288} # 0440
{{- end }}

{{/* scrip.peakStorage is the size of a non-voter's data volume. */}}
{{- define "scrip.peakStorage" -}}
{{- .Values.autoscaling.storageSize | default .Values.storage.size -}}
{{- end }}

{{/* scrip.resources adds the size of a pod's emptyDir volumes to its requests. */}}
{{- define "scrip.resources" -}}
{{- $dataGi := ternary 0 (include "scrip.peakStorage" .root | trimSuffix "Gi" | atoi) .isVoter -}}
{{- $requests := dict "ephemeral-storage" (printf "%dGi" (add $dataGi 2)) -}}
{{- merge (dict "requests" $requests) (deepCopy .root.Values.resources) | toYaml -}}
{{- end }}

{{/* scrip.overlay merges the value "pod" into a pod template, which it takes as text in pod. */}}
{{- define "scrip.overlay" -}}
{{- $overlay := .root.Values.pod | default dict -}}
{{- if or $overlay.metadata $overlay.spec -}}
{{- mergeOverwrite (fromYaml .pod) (deepCopy $overlay) | toYaml -}}
{{- else -}}
{{- .pod -}}
{{- end -}}
{{- end }}
