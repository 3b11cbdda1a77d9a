{{- if not (has (int .Values.control.replicas) (list 1 3 5)) }}
{{- fail "control.replicas must be 1, 3 or 5" }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
{{ include "mobula.metadata" (dict "root" $ "name" (print .Release.Name "-settings")) }}
data:
  {{- $roles := list "control" "worker" }}
  {{- if include "mobula.autoscales" . }}{{ $roles = append $roles "auto" }}{{ end }}
  {{- range $roles }}
  {{ . }}.conf: |
    {{- include "mobula.settings" (dict "root" $ "role" .) | nindent 4 }}
  {{- end }}
