{{- /* A cluster has one version, so its pods cannot change their version one at a time. */ -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (print .Release.Name "-control") -}}
{{- if ne (dig "metadata" "labels" "app.kubernetes.io/version" "" .) $.Chart.AppVersion -}}
{{- fail (include "mobula.upgradeSteps" $) -}}
{{- end -}}
{{- end -}}

{{- define "mobula.upgradeSteps" -}}
{{- $name := .Release.Name -}}
{{- $namespace := .Release.Namespace -}}
{{ $name }} runs another version of Mobula than {{ .Chart.AppVersion }}, so all its pods must stop first. Nothing was changed.
1. With the old version, make a backup: mobula backup create FOLDER
2. Save the values and the Secret:
     helm get values {{ $name }} -n {{ $namespace }} -o yaml > my-values.yaml
     kubectl -n {{ $namespace }} get secret {{ .Values.secretName }} -o yaml > my-secret.yaml
3. Stop the cluster. Its volumes and its Secret stay:
     helm uninstall {{ $name }} -n {{ $namespace }}
     kubectl -n {{ $namespace }} wait pods -l app.kubernetes.io/instance={{ $name }} --for=delete --timeout=15m
4. Install this chart. The nodes migrate their data when they start:
     helm install {{ $name }} CHART -n {{ $namespace }} --wait -f my-values.yaml --set image=NEW_IMAGE
See "Upgrades" in docs/deploy.md.
{{- end -}}
