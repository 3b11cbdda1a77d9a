{{- $name := printf "%s-operator" .Release.Name -}}
{{ include "mobula.account" (dict "root" $ "name" $name) }}
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [create] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [{{ .Values.secretName }}], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list, patch] }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
---
# Makes the Secret, replaces outdated pods one at a time, and points the Service for models at the listeners.
apiVersion: apps/v1
kind: Deployment
{{ include "mobula.metadata" (dict "root" $ "name" $name) }}
spec:
  replicas: 1
  strategy:
    type: Recreate
  progressDeadlineSeconds: 86400
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: mobula-operator
      app.kubernetes.io/instance: {{ .Release.Name }}
  template:
    metadata:
      labels: *labels
      annotations:
        checksum/nodes: {{ include (print .Template.BasePath "/nodes.yaml") . | sha256sum }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "mobula.commandPod" . | nindent 6 }}
      containers:
        - name: operator
          {{- include "mobula.commandContainer" . | nindent 10 }}
          args:
            - cluster
            - operator
            - --release={{ .Release.Name }}
            - --secret={{ .Values.secretName }}
            - --nodes={{ include "mobula.addresses" . }}
            - --serve-port={{ include "mobula.servePort" . }}
            - --done-file=/tmp/done
          # It is ready when all nodes are ready and up to date. So `helm --wait` waits for them.
          readinessProbe:
            exec:
              command: [test, -e, /tmp/done]
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tmp
          emptyDir:
            medium: Memory
