apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
clusterDNS: [10.77.0.1]
clusterDomain: cluster.local
volumePluginDir: /var/lib/kubelet/volume-plugins
oomScoreAdj: 0
maxOpenFiles: 4096
failSwapOn: false
failCgroupV1: false
# The disk is the host's. However full it is, images and pods stay.
imageGCHighThresholdPercent: 100
evictionHard: { memory.available: 100Mi }
