{{/* The labels that select all nodes of this release. */}}
{{- define "mobula.labels" -}}
app.kubernetes.io/name: mobula
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The part of a node's host name that follows the name of its pod. */}}
{{- define "mobula.domain" -}}
{{ .Release.Name }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Not empty if the release has an autoscaler. */}}
{{- define "mobula.autoscales" -}}
{{- if int .Values.auto.max }}true{{ end -}}
{{- end }}

{{/* The node.conf of one role. Takes `root` and `role`. */}}
{{- define "mobula.settings" -}}
{{- $values := index .root.Values .role -}}
include "cluster.conf"
mobula {
  profile = lan
  tls.mode = on
  api { host = "0.0.0.0", port = 7465 }
  node.cpus = {{ include "mobula.cpus" . }}
  node.termination-grace = {{ add .root.Values.drainSeconds 10 }} s
  {{- if eq .role "auto" }}
  node.resources = {{ toJson $values.resources }}
  node.labels = {{ toJson $values.labels }}
  {{- end }}
  # At its memory limit a container loses all its processes, so the node must end a job well before.
  executor.memory-floor = 0.1
  {{- if include "mobula.stepNamespace" .root }}
  executor.container-engine = kubectl
  {{- end }}
  control.nodes = [
    {{- range until (int .root.Values.control.replicas) }}
    {{- $name := printf "%s-control-%d" $.root.Release.Name . }}
    "{{ $name }}@{{ $name }}.{{ include "mobula.domain" $.root }}:7401:7402"
    {{- end }}
  ]
  {{- range compact (list .root.Values.settings $values.settings) }}
  {{- . | trim | nindent 2 }}
  {{- end }}
}
{{- end }}

{{/* The CPUs of one role as a number. Takes `root` and `role`. */}}
{{- define "mobula.cpus" -}}
{{- $text := toString (index .root.Values .role).cpus -}}
{{- $cpus := divf (trimSuffix "m" $text | float64) (hasSuffix "m" $text | ternary 1000 1) -}}
{{- if or (lt $cpus 0.01) (gt $cpus 4096.0) -}}
{{- fail (printf "%s.cpus is %q. Use 0.01 to 4096 CPUs, such as 4, 0.5 or 3500m" .role $text) -}}
{{- end -}}
{{- $cpus -}}
{{- end }}

{{/* The addresses of the control nodes, with commas. */}}
{{- define "mobula.addresses" -}}
{{- range until (int .Values.control.replicas) -}}
{{ if . }},{{ end }}{{ $.Release.Name }}-control-{{ . }}.{{ include "mobula.domain" $ }}:7400
{{- end -}}
{{- end }}

{{- define "mobula.nodeAccount" -}}
{{ .Values.serviceAccount.name | default (print .Release.Name "-node") }}
{{- end }}

{{- define "mobula.servePort" -}}
{{ .Values.serve.port }}
{{- end }}

{{/* The namespace for the pods of steps. Empty if steps do not run as pods. */}}
{{- define "mobula.stepNamespace" -}}
{{- if .Values.steps.enabled -}}
{{ .Values.steps.namespace | default (printf "%s-%s-steps" .Release.Namespace .Release.Name) }}
{{- end -}}
{{- end }}
