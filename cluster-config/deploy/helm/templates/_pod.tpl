{{/* The pod of a node. Takes `root` and `role`. */}}
{{- define "mobula.pod" -}}
{{- $root := .root -}}
{{- $role := .role -}}
{{- $values := index $root.Values $role -}}
{{- $steps := include "mobula.stepNamespace" $root -}}
{{- /* The user's additions for all nodes, and then those for this role. */ -}}
{{- $own := dict -}}
{{- range list "env" "envFrom" "volumes" "volumeMounts" -}}
{{- $_ := set $own . (concat (get $root.Values . | default list) (get $values . | default list)) -}}
{{- end -}}
{{- range list "podAnnotations" "podLabels" -}}
{{- $_ := set $own . (mergeOverwrite dict (get $root.Values . | default dict) (get $values . | default dict)) -}}
{{- end -}}
{{- $mountsTmp := false -}}
{{- range $own.volumeMounts }}{{ $mountsTmp = or $mountsTmp (eq .mountPath "/tmp") }}{{ end -}}
metadata:
  labels:
    {{- include "mobula.labels" $root | nindent 4 }}
    app.kubernetes.io/component: {{ $role }}
    {{- with $own.podLabels }}{{ include "mobula.texts" . | trim | nindent 4 }}{{ end }}
  annotations:
    {{- with $own.podAnnotations }}{{ include "mobula.texts" . | trim | nindent 4 }}{{ end }}
    checksum/settings: {{ include "mobula.settings" (dict "root" $root "role" $role) | sha256sum }}
spec:
  {{- if eq $role "auto" }}
  # A node that is drained exits with 0, and must not join again.
  restartPolicy: OnFailure
  subdomain: {{ $root.Release.Name }}
  {{- end }}
  serviceAccountName: {{ include "mobula.nodeAccount" $root }}
  automountServiceAccountToken: {{ not (empty (or $steps ($root.Values.serviceAccount).name)) }}
  # The variables for services, such as MOBULA_API_PORT, would be read as settings.
  enableServiceLinks: false
  terminationGracePeriodSeconds: {{ add $root.Values.drainSeconds 30 }}
  securityContext:
    runAsNonRoot: true
    {{- with include "mobula.user" $root }}
    runAsUser: {{ . }}
    runAsGroup: {{ . }}
    fsGroup: {{ . }}
    {{- end }}
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                {{- include "mobula.labels" $root | nindent 16 }}
                app.kubernetes.io/component: {{ $role }}
  {{- with $root.Values.imagePullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  initContainers:
    # A node needs its token and key with mode 0600, and its tasks must not see the key of the CA.
    - name: files
      {{- include "mobula.commandContainer" $root | nindent 6 }}
      command:
        - sh
        - -ec
        - |
          cd /mnt/secret
          mkdir -p /etc/mobula/tls
          install -m 600 cluster.conf token /etc/mobula
          install -m 600 ca.crt /etc/mobula/tls
          install -m 600 /mnt/settings/{{ $role }}.conf /etc/mobula/node.conf
          if [ -e ca.key ] && [ ! -e "$NAME.crt" ]; then
            ln -sf /mnt/secret/ca.key /etc/mobula/tls
            mobula cluster cert "$NAME" --renew --host "$HOST" "$@"
            rm /etc/mobula/tls/ca.key
          else
            install -m 600 "$NAME.crt" "$NAME.key" /etc/mobula/tls
          fi
          echo "Waiting until DNS gives $ADDRESS for $HOST."
          until getent ahosts "$HOST" | grep -qwF "$ADDRESS"; do sleep 1; done
        - sh
        {{- if eq $role "control" }}
        {{- $api := printf "%s-api.%s.svc" $root.Release.Name $root.Release.Namespace }}
        {{- range concat (list "localhost" $api (print $api "." $root.Values.clusterDomain)) ($root.Values.api.hosts | default list) }}
        - {{ print "--host=" . | quote }}
        {{- end }}
        {{- end }}
      env:
        - { name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
        - { name: ADDRESS, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
        - { name: HOST, value: $(NAME).{{ include "mobula.domain" $root }} }
      volumeMounts:
        - { name: secret, mountPath: /mnt/secret, readOnly: true }
        - { name: settings, mountPath: /mnt/settings, readOnly: true }
        - { name: files, mountPath: /etc/mobula }
  containers:
    - name: node
      {{- include "mobula.container" $root | nindent 6 }}
      env:
        - name: MOBULA_NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: MOBULA_NODE_HOST
          value: $(MOBULA_NODE_NAME).{{ include "mobula.domain" $root }}
        {{- if ne (include "mobula.user" $root) "10001" }}
        # The image knows the home folder only for its own user.
        - { name: HOME, value: /var/lib/mobula }
        {{- end }}
        {{- with $steps }}
        # kubectl starts the pods of steps there.
        - { name: POD_NAMESPACE, value: {{ quote . }} }
        {{- end }}
        {{- with $own.env }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $own.envFrom }}
      envFrom:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      ports:
        - { name: node, containerPort: 7400 }
        - { name: membership, containerPort: 7401 }
        {{- if eq $role "control" }}
        - { name: control-log, containerPort: 7402 }
        - { name: api, containerPort: 7465 }
        {{- end }}
      # `mobula status` succeeds once this node has joined. It asks all nodes, so the later probes only open the port.
      startupProbe:
        exec:
          command: [mobula, status]
        periodSeconds: 10
        timeoutSeconds: 30
        failureThreshold: 360
      readinessProbe:
        tcpSocket:
          port: node
      livenessProbe:
        tcpSocket:
          port: node
        failureThreshold: 6
      resources:
        requests:
          cpu: {{ $values.cpus | quote }}
          memory: {{ $values.memory | quote }}
          {{- if and $values.tmp (not $mountsTmp) (not (hasKey $values.limits "ephemeral-storage")) }}
          ephemeral-storage: {{ $values.tmp | quote }}
          {{- end }}
        limits:
          {{- merge (dict "memory" $values.memory) $values.limits | toYaml | nindent 10 }}
      volumeMounts:
        - { name: files, mountPath: /etc/mobula, readOnly: true }
        - { name: data, mountPath: /var/lib/mobula }
        - { name: objects, mountPath: /dev/shm }
        {{- if not $mountsTmp }}
        - { name: tmp, mountPath: /tmp }
        {{- end }}
        {{- with $own.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumes:
    - name: secret
      secret:
        secretName: {{ $root.Values.secretName }}
    - name: settings
      configMap:
        name: {{ $root.Release.Name }}-settings
    - name: files
      emptyDir:
        medium: Memory
    - name: objects
      emptyDir:
        medium: Memory
    {{- if not $mountsTmp }}
    - name: tmp
      emptyDir: {}
    {{- end }}
    {{- with $own.volumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- if eq $role "auto" }}
    # It is deleted with the pod. A drain moves its saved values first.
    - name: data
      ephemeral:
        volumeClaimTemplate:
          spec:
            {{- include "mobula.claim" $values | nindent 12 }}
    {{- end }}
{{- end }}

{{/* The claim for the volume of a node. Takes the values of its role. */}}
{{- define "mobula.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .storageClass }}
storageClassName: {{ . }}
{{- end }}
resources:
  requests:
    storage: {{ .storage }}
{{- end }}
