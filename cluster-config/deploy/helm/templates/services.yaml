# Gives each pod a stable host name. Nodes must find each other before they are ready.
apiVersion: v1
kind: Service
{{ include "mobula.metadata" (dict "root" $ "name" .Release.Name) }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "mobula.labels" . | nindent 4 }}
  ports:
    - name: node
      port: 7400
---
# The control API and the dashboard.
apiVersion: v1
kind: Service
{{ include "mobula.metadata" (dict "root" $ "name" (print .Release.Name "-api") "annotations" .Values.api.annotations) }}
spec:
  type: {{ .Values.api.serviceType }}
  sessionAffinity: ClientIP
  selector:
    {{- include "mobula.labels" . | nindent 4 }}
    app.kubernetes.io/component: control
  ports:
    - name: api
      port: 7465
      targetPort: api
---
# The deployed models. The operator labels the pods that have a listener.
apiVersion: v1
kind: Service
{{ include "mobula.metadata" (dict "root" $ "name" (print .Release.Name "-serve") "annotations" .Values.serve.annotations) }}
spec:
  type: {{ .Values.serve.serviceType }}
  selector:
    {{- include "mobula.labels" . | nindent 4 }}
    mobula/listens: "true"
  ports:
    - name: serve
      port: {{ include "mobula.servePort" . }}
