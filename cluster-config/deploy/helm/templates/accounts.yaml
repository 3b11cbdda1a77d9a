{{- if not (.Values.serviceAccount).name }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "mobula.metadata" (dict "root" $ "name" (include "mobula.nodeAccount" .) "annotations" (.Values.serviceAccount).annotations) }}
{{- end }}
{{- with $namespace := include "mobula.stepNamespace" . }}
{{- $name := printf "%s-%s-steps" $.Release.Namespace $.Release.Name }}
{{- if not $.Values.steps.namespace }}
---
# A pod can mount each Secret of its namespace. So steps do not run beside the cluster's token and CA.
apiVersion: v1
kind: Namespace
metadata:
  name: {{ $namespace }}
  labels:
    pod-security.kubernetes.io/enforce: baseline
  annotations: { helm.sh/resource-policy: keep }
{{- end }}
---
{{ include "mobula.role" (dict "root" $ "name" $name "namespace" $namespace "account" (include "mobula.nodeAccount" $)) }}
rules:
  - { apiGroups: [""], resources: [pods], verbs: [create, get, list, watch, delete] }
  - { apiGroups: [""], resources: [pods/log, podtemplates], verbs: [get] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [create, get] }
  - { apiGroups: [""], resources: [secrets], verbs: [create, delete] }
  - { apiGroups: [batch], resources: [jobs], verbs: [create, get, patch, delete] }
{{- end }}
