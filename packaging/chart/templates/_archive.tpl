{{/* scrip.mebibytes converts a size such as 20Gi or 4GiB. */}}
{{- define "scrip.mebibytes" -}}
{{- $unit := get (dict "M" 1 "G" 1024 "T" 1048576) (regexFind "[MGT]" .) -}}
{{- mul (regexFind "^[0-9]+" . | atoi) $unit -}}
{{- end }}

{{/*
scrip.checkArchiveFits rejects a data volume that the archive must outgrow. Kubernetes evicts a pod that
exceeds an emptyDir, and Scrip's disk guard sees only the machine's disk. It takes root, isVoter and cache.
*/}}
{{- define "scrip.checkArchiveFits" -}}
{{- $values := .root.Values -}}
{{- $volume := ternary $values.storage.size (include "scrip.peakStorage" .root) .isVoter -}}
{{- $volumeMiB := include "scrip.mebibytes" $volume | atoi -}}
{{- $cache := .cache -}}
{{- if ($values.archive | default dict).to }}{{ $cache = $cache | default "32GiB" }}{{ end -}}
{{- $cacheName := ternary "archive.cache" "autoscaling.archiveCache" .isVoter -}}
{{- $volumeName := ternary "storage.size" "autoscaling.storageSize" .isVoter -}}
{{- if $cache -}}
{{- if ge (include "scrip.mebibytes" $cache | atoi) $volumeMiB -}}
{{- fail (printf "an archive cache of %s does not fit a volume of %s: lower %s, or raise %s" $cache $volume $cacheName $volumeName) -}}
{{- end -}}
{{- else if lt $volumeMiB (include "scrip.mebibytes" $values.storage.size | atoi) -}}
{{- fail "autoscaling.storageSize below storage.size needs autoscaling.archiveCache, or those nodes copy the whole archive" -}}
{{- end -}}
{{- end }}
