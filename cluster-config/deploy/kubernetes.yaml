# The chart in helm/ with its default values, for the namespace mobula. `./check --write` renews this file.
---
# A pod can mount each Secret of its namespace. So steps do not run beside the cluster's token and CA.
apiVersion: v1
kind: Namespace
metadata:
  name: mobula-mobula-steps
  labels:
    pod-security.kubernetes.io/enforce: baseline
  annotations: { helm.sh/resource-policy: keep }
---
# One budget for all nodes, because a saved value has its two copies on any two of them.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mobula
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  maxUnavailable: 1
  # A pod that is down may always be replaced.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: mobula
      app.kubernetes.io/instance: mobula
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mobula-node
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mobula-operator
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: mobula-settings
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
data:
  control.conf: |
    include "cluster.conf"
    mobula {
      profile = lan
      tls.mode = on
      api { host = "0.0.0.0", port = 7465 }
      node.cpus = 0.5
      node.termination-grace = 310 s
      # At its memory limit a container loses all its processes, so the node must end a job well before.
      executor.memory-floor = 0.1
      executor.container-engine = kubectl
      control.nodes = [
        "mobula-control-0@mobula-control-0.mobula.mobula.svc.cluster.local:7401:7402"
        "mobula-control-1@mobula-control-1.mobula.mobula.svc.cluster.local:7401:7402"
        "mobula-control-2@mobula-control-2.mobula.mobula.svc.cluster.local:7401:7402"
      ]
    }
  worker.conf: |
    include "cluster.conf"
    mobula {
      profile = lan
      tls.mode = on
      api { host = "0.0.0.0", port = 7465 }
      node.cpus = 1
      node.termination-grace = 310 s
      # At its memory limit a container loses all its processes, so the node must end a job well before.
      executor.memory-floor = 0.1
      executor.container-engine = kubectl
      control.nodes = [
        "mobula-control-0@mobula-control-0.mobula.mobula.svc.cluster.local:7401:7402"
        "mobula-control-1@mobula-control-1.mobula.mobula.svc.cluster.local:7401:7402"
        "mobula-control-2@mobula-control-2.mobula.mobula.svc.cluster.local:7401:7402"
      ]
    }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mobula-mobula-steps
  namespace: mobula-mobula-steps
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
rules:
  - { apiGroups: [""], resources: [pods], verbs: [create, get, list, watch, delete] }
  - { apiGroups: [""], resources: [pods/log, podtemplates], verbs: [get] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [create, get] }
  - { apiGroups: [""], resources: [secrets], verbs: [create, delete] }
  - { apiGroups: [batch], resources: [jobs], verbs: [create, get, patch, delete] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mobula-operator
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [create] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [mobula], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list, patch] }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mobula-mobula-steps
  namespace: mobula-mobula-steps
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: mobula-mobula-steps }
subjects:
  - { kind: ServiceAccount, name: mobula-node, namespace: mobula }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mobula-operator
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: mobula-operator }
subjects:
  - { kind: ServiceAccount, name: mobula-operator, namespace: mobula }
---
# Gives each pod a stable host name. Nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: mobula
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
  ports:
    - name: node
      port: 7400
---
# The control API and the dashboard.
apiVersion: v1
kind: Service
metadata:
  name: mobula-api
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  type: ClusterIP
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
    app.kubernetes.io/component: control
  ports:
    - name: api
      port: 7465
      targetPort: api
---
# The deployed models. The operator labels the pods that have a listener.
apiVersion: v1
kind: Service
metadata:
  name: mobula-serve
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
    mobula/listens: "true"
  ports:
    - name: serve
      port: 8000
---
# Makes the Secret, replaces outdated pods one at a time, and points the Service for models at the listeners.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mobula-operator
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  replicas: 1
  strategy:
    type: Recreate
  progressDeadlineSeconds: 86400
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: mobula-operator
      app.kubernetes.io/instance: mobula
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: mobula-operator
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets: []
      nodeSelector: {}
      tolerations: []
      containers:
        - name: operator
          image: "mobula:0.6.0-SNAPSHOT"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 50m
            limits:
              memory: 384Mi
          args:
            - cluster
            - operator
            - --release=mobula
            - --secret=mobula
            - --nodes=mobula-control-0.mobula.mobula.svc.cluster.local:7400,mobula-control-1.mobula.mobula.svc.cluster.local:7400,mobula-control-2.mobula.mobula.svc.cluster.local:7400
            - --serve-port=8000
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
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mobula-control
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  serviceName: mobula
  replicas: 3
  # At the first start, each node waits for all control nodes.
  podManagementPolicy: Parallel
  # Lets a restarted node catch up before the next one stops.
  minReadySeconds: 60
  # The operator replaces outdated pods. Kubernetes would stop one even while another is down.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: mobula
      app.kubernetes.io/instance: mobula
      app.kubernetes.io/component: control
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mobula
        app.kubernetes.io/instance: mobula
        app.kubernetes.io/component: control
    spec:
      serviceAccountName: mobula-node
      automountServiceAccountToken: true
      # The variables for services, such as MOBULA_API_PORT, would be read as settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 330
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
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
                    app.kubernetes.io/name: mobula
                    app.kubernetes.io/instance: mobula
                    app.kubernetes.io/component: control
      initContainers:
        # A node needs its token and key with mode 0600, and its tasks must not see the key of the CA.
        - name: files
          image: "mobula:0.6.0-SNAPSHOT"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 50m
            limits:
              memory: 384Mi
          command:
            - sh
            - -ec
            - |
              cd /mnt/secret
              mkdir -p /etc/mobula/tls
              install -m 600 cluster.conf token /etc/mobula
              install -m 600 ca.crt /etc/mobula/tls
              install -m 600 /mnt/settings/control.conf /etc/mobula/node.conf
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
            - "--host=localhost"
            - "--host=mobula-api.mobula.svc"
            - "--host=mobula-api.mobula.svc.cluster.local"
          env:
            - { name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ADDRESS, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: HOST, value: $(NAME).mobula.mobula.svc.cluster.local }
          volumeMounts:
            - { name: secret, mountPath: /mnt/secret, readOnly: true }
            - { name: settings, mountPath: /mnt/settings, readOnly: true }
            - { name: files, mountPath: /etc/mobula }
      containers:
        - name: node
          image: "mobula:0.6.0-SNAPSHOT"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: MOBULA_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MOBULA_NODE_HOST
              value: $(MOBULA_NODE_NAME).mobula.mobula.svc.cluster.local
            # kubectl starts the pods of steps there.
            - { name: POD_NAMESPACE, value: "mobula-mobula-steps" }
          ports:
            - { name: node, containerPort: 7400 }
            - { name: membership, containerPort: 7401 }
            - { name: control-log, containerPort: 7402 }
            - { name: api, containerPort: 7465 }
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
              cpu: "500m"
              memory: "2Gi"
              ephemeral-storage: "1Gi"
            limits:
              memory: 2Gi
          volumeMounts:
            - { name: files, mountPath: /etc/mobula, readOnly: true }
            - { name: data, mountPath: /var/lib/mobula }
            - { name: objects, mountPath: /dev/shm }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secret
          secret:
            secretName: mobula
        - name: settings
          configMap:
            name: mobula-settings
        - name: files
          emptyDir:
            medium: Memory
        - name: objects
          emptyDir:
            medium: Memory
        - name: tmp
          emptyDir: {}
  # Workers need a volume too: any node may keep the saved values of deployments and runs.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mobula-worker
  namespace: mobula
  labels:
    app.kubernetes.io/name: mobula
    app.kubernetes.io/instance: mobula
spec:
  serviceName: mobula
  replicas: 2
  # At the first start, each node waits for all control nodes.
  podManagementPolicy: Parallel
  # Lets a restarted node catch up before the next one stops.
  minReadySeconds: 60
  # The operator replaces outdated pods. Kubernetes would stop one even while another is down.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: mobula
      app.kubernetes.io/instance: mobula
      app.kubernetes.io/component: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mobula
        app.kubernetes.io/instance: mobula
        app.kubernetes.io/component: worker
    spec:
      serviceAccountName: mobula-node
      automountServiceAccountToken: true
      # The variables for services, such as MOBULA_API_PORT, would be read as settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 330
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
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
                    app.kubernetes.io/name: mobula
                    app.kubernetes.io/instance: mobula
                    app.kubernetes.io/component: worker
      initContainers:
        # A node needs its token and key with mode 0600, and its tasks must not see the key of the CA.
        - name: files
          image: "mobula:0.6.0-SNAPSHOT"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 50m
            limits:
              memory: 384Mi
          command:
            - sh
            - -ec
            - |
              cd /mnt/secret
              mkdir -p /etc/mobula/tls
              install -m 600 cluster.conf token /etc/mobula
              install -m 600 ca.crt /etc/mobula/tls
              install -m 600 /mnt/settings/worker.conf /etc/mobula/node.conf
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
          env:
            - { name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ADDRESS, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: HOST, value: $(NAME).mobula.mobula.svc.cluster.local }
          volumeMounts:
            - { name: secret, mountPath: /mnt/secret, readOnly: true }
            - { name: settings, mountPath: /mnt/settings, readOnly: true }
            - { name: files, mountPath: /etc/mobula }
      containers:
        - name: node
          image: "mobula:0.6.0-SNAPSHOT"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            - name: MOBULA_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: MOBULA_NODE_HOST
              value: $(MOBULA_NODE_NAME).mobula.mobula.svc.cluster.local
            # kubectl starts the pods of steps there.
            - { name: POD_NAMESPACE, value: "mobula-mobula-steps" }
          ports:
            - { name: node, containerPort: 7400 }
            - { name: membership, containerPort: 7401 }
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
              cpu: "1"
              memory: "2Gi"
              ephemeral-storage: "4Gi"
            limits:
              memory: 2Gi
          volumeMounts:
            - { name: files, mountPath: /etc/mobula, readOnly: true }
            - { name: data, mountPath: /var/lib/mobula }
            - { name: objects, mountPath: /dev/shm }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: secret
          secret:
            secretName: mobula
        - name: settings
          configMap:
            name: mobula-settings
        - name: files
          emptyDir:
            medium: Memory
        - name: objects
          emptyDir:
            medium: Memory
        - name: tmp
          emptyDir: {}
  # Workers need a volume too: any node may keep the saved values of deployments and runs.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 50Gi
