# The image from ../Dockerfile, in a registry that the cluster can reach. The default is mobula, tagged with the chart's version.
# Its version must be that of the chart. A `helm upgrade` with the chart of another version fails, and prints the steps.
image: ""
imagePullSecrets: []

# The Secret with the cluster's id, token and CA. It is made if it does not exist, and stays after `helm uninstall`.
secretName: mobula

clusterDomain: cluster.local

# The number of the user and group of all pods. With "auto", the platform gives them one, as OpenShift demands.
user: 10001

# Longest time that a pod waits for its work to move before it stops.
drainSeconds: 300
# In a `helm upgrade`, the time for which a new pod must be ready before the next one stops.
settleSeconds: 60

# Further settings for all nodes, as in docs/configuration.md. Example: "jobs.kept = 20".
settings: ""

# These go into the pods of all nodes, in the forms of Kubernetes. `control`, `worker` and `auto` may each add their own.
env: []
envFrom: []
volumes: []
volumeMounts: []
podAnnotations: {}
podLabels: {}

# Limits of the operator, the autoscaler and the init container of each node, such as { cpu: 1 }. The default memory is 384Mi.
helperLimits: {}

# The service account of the nodes.
serviceAccount:
  # An account that exists. Empty: the chart makes RELEASE-node, with these annotations.
  name: ""
  annotations: {}

steps:
  # Whether steps with an image run as pods. If not, the nodes get no rights in Kubernetes.
  enabled: true
  # A namespace that exists. Empty: the chart makes NAMESPACE-RELEASE-steps.
  namespace: ""

control:
  # 1, 3 or 5. It cannot be changed by this value after the first start.
  replicas: 3
  # Such as 4, 0.5 or 3500m. A node with less than 1 gets no tasks of the usual size.
  cpus: 500m
  memory: 2Gi
  # The room that is reserved for /tmp on the machine's disk. For much more, mount a volume at /tmp.
  tmp: 1Gi
  storage: 20Gi
  # Empty: the default storage class.
  storageClass: ""
  # Further limits of the container, such as { nvidia.com/gpu: 1 }.
  limits: {}
  # Further settings for these nodes, such as "node.resources.gpu = 1".
  settings: ""
  nodeSelector: {}
  tolerations: []

worker:
  replicas: 2
  cpus: 1
  memory: 2Gi
  tmp: 4Gi
  storage: 50Gi
  storageClass: ""
  limits: {}
  settings: ""
  nodeSelector: {}
  tolerations: []

# Further workers, which an autoscaler starts while work waits.
auto:
  min: 0
  # 0: no autoscaler.
  max: 0
  # Further options of `mobula autoscale`, such as [--idle, 10m].
  options: []
  # The settings node.resources and node.labels, such as { gpu: 1 }. The autoscaler does not see those in `settings`.
  resources: {}
  labels: {}
  cpus: 1
  # A whole number of Mi or Gi.
  memory: 2Gi
  tmp: 4Gi
  storage: 50Gi
  storageClass: ""
  limits: {}
  settings: ""
  nodeSelector: {}
  tolerations: []

# The Service RELEASE-api, for the control API and the dashboard.
api:
  serviceType: ClusterIP
  annotations: {}
  # Further host names or addresses for the certificates of control nodes, such as that of a load balancer.
  hosts: []

# The Service RELEASE-serve, for models. It leads to the listeners on this port.
serve:
  port: 8000
  serviceType: ClusterIP
  annotations: {}
