# One budget for all nodes, because a saved value has its two copies on any two of them.
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "mobula.metadata" (dict "root" $ "name" .Release.Name) }}
spec:
  maxUnavailable: 1
  # A pod that is down may always be replaced.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "mobula.labels" . | nindent 6 }}
    {{- if include "mobula.autoscales" . }}
    # Pods without a controller would count as healthy but not as expected, and so allow more evictions.
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: NotIn, values: [auto] }
    {{- end }}
