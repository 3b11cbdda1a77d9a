{{/* The metadata of an object. Takes `root` and `name`, and optionally `namespace` and `annotations`. */}}
{{- define "mobula.metadata" -}}
metadata:
  name: {{ .name }}
  namespace: {{ .namespace | default .root.Release.Namespace }}
  labels:
    {{- include "mobula.labels" .root | nindent 4 }}
  {{- with .annotations }}
  annotations:
    {{- include "mobula.texts" . | trim | nindent 4 }}
  {{- end }}
{{- end }}

{{/* Labels or annotations. Kubernetes refuses the numbers and booleans that --set makes. */}}
{{- define "mobula.texts" -}}
{{- range $key, $value := . }}
{{ $key }}: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
{{- end }}
{{- end }}

{{/* A Role with its binding; the rules must follow. Takes `root` and `name`, and optionally `namespace` and `account`. */}}
{{- define "mobula.role" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "mobula.metadata" . }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }} }
subjects:
  - { kind: ServiceAccount, name: {{ .account | default .name }}, namespace: {{ .root.Release.Namespace }} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "mobula.metadata" . }}
{{- end }}

{{/* A service account with a Role; the rules must follow. Takes `root` and `name`. */}}
{{- define "mobula.account" -}}
apiVersion: v1
kind: ServiceAccount
{{ include "mobula.metadata" . }}
---
{{ include "mobula.role" . }}
{{- end }}

{{/* The fields that all containers share. */}}
{{- define "mobula.container" -}}
image: {{ .Values.image | default (print "mobula:" .Chart.AppVersion) | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* The fields of a container that runs a command of Mobula, and no node. */}}
{{- define "mobula.commandContainer" -}}
{{ include "mobula.container" . }}
resources:
  requests:
    cpu: 50m
  limits:
    {{- merge (dict) (.Values.helperLimits | default dict) (dict "memory" "384Mi") | toYaml | nindent 4 }}
{{- end }}

{{/* The number of the pods' user, or nothing. */}}
{{- define "mobula.user" -}}
{{- $user := .Values.user -}}
{{- if ne (toString $user) "auto" -}}
{{- if lt (int64 $user) 1 }}{{ fail (printf "user is %v, but must be a number above 0, or auto" $user) }}{{ end -}}
{{- int64 $user -}}
{{- end -}}
{{- end }}

{{/* The fields that the pods of the operator and the autoscaler share. */}}
{{- define "mobula.commandPod" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- with include "mobula.user" . }}
  runAsUser: {{ . }}
  runAsGroup: {{ . }}
  {{- end }}
  seccompProfile:
    type: RuntimeDefault
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.control.nodeSelector }}
tolerations: {{ toJson .Values.control.tolerations }}
{{- end }}
