{{- if include "mobula.autoscales" . }}
{{- $auto := .Values.auto }}
{{- $name := printf "%s-autoscaler" .Release.Name }}
{{- $template := printf "%s-auto" .Release.Name }}
{{- if not (regexMatch "^[1-9][0-9]*[MG]i$" (toString $auto.memory)) }}
{{- fail "auto.memory must be a whole number of Mi or Gi" }}
{{- end }}
{{- if gt (int $auto.min) (int $auto.max) }}
{{- fail "auto.min must not be above auto.max" }}
{{- end }}
{{- /* A node offers half of its memory to tasks. */}}
{{- $bytes := mul (regexFind "[0-9]+" $auto.memory) (ternary 1024 1 (hasSuffix "Gi" $auto.memory)) 1048576 }}
{{- $resources := merge (dict "cpu" (include "mobula.cpus" (dict "root" $ "role" "auto") | float64) "memory" (div $bytes 2)) $auto.resources }}
{{- $offers := dict "resources" $resources "labels" (merge (dict) $auto.labels (dict "executor" "per-job")) | toJson -}}
apiVersion: v1
kind: PodTemplate
{{ include "mobula.metadata" (dict "root" $ "name" $template "annotations" (dict "mobula/offers" $offers)) }}
template:
  {{- include "mobula.pod" (dict "root" $ "role" "auto") | nindent 2 }}
---
{{ include "mobula.account" (dict "root" $ "name" $name) }}
rules:
  - { apiGroups: [""], resources: [podtemplates], resourceNames: [{{ $template }}], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list, create, delete] }
---
apiVersion: apps/v1
kind: Deployment
{{ include "mobula.metadata" (dict "root" $ "name" $name) }}
spec:
  replicas: 1
  # Two autoscalers would both start nodes for the same work.
  strategy:
    type: Recreate
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: mobula-autoscaler
      app.kubernetes.io/instance: {{ .Release.Name }}
  template:
    metadata:
      labels: *labels
      annotations:
        checksum/offers: {{ sha256sum $offers }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "mobula.commandPod" . | nindent 6 }}
      containers:
        - name: autoscaler
          {{- include "mobula.commandContainer" . | nindent 10 }}
          # The shell removes the line break at the end of the token's file.
          command: [tini, --, sh, -ec, 'export MOBULA_TOKEN="$(cat /mnt/secret/token)"; exec mobula "$@"', sh]
          args:
            - autoscale
            - --provider=kubernetes
            - --set=templates={{ $template }}
            - --min={{ $auto.min }}
            - --max={{ $auto.max }}
            {{- range $auto.options }}
            - {{ quote . }}
            {{- end }}
          env:
            - { name: MOBULA_ADDRESS, value: {{ include "mobula.addresses" . | quote }} }
            - { name: MOBULA_CA, value: /mnt/secret/ca.crt }
          volumeMounts:
            - { name: secret, mountPath: /mnt/secret, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secret
          secret:
            secretName: {{ .Values.secretName }}
            items: [{ key: ca.crt, path: ca.crt }, { key: token, path: token }]
        - name: tmp
          emptyDir: {}
{{- end }}
