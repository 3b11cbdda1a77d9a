{{- range $role := list "control" "worker" }}
{{- $values := index $.Values $role }}
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "mobula.metadata" (dict "root" $ "name" (print $.Release.Name "-" $role)) }}
    app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
spec:
  serviceName: {{ $.Release.Name }}
  replicas: {{ $values.replicas }}
  # At the first start, each node waits for all control nodes.
  podManagementPolicy: Parallel
  # Lets a restarted node catch up before the next one stops.
  minReadySeconds: {{ $.Values.settleSeconds }}
  # The operator replaces outdated pods. Kubernetes would stop one even while another is down.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      {{- include "mobula.labels" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $role }}
  template:
    {{- include "mobula.pod" (dict "root" $ "role" $role) | nindent 4 }}
  # Workers need a volume too: any node may keep the saved values of deployments and runs.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        {{- include "mobula.claim" $values | nindent 8 }}
{{- end }}
