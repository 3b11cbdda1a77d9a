# All pods fit on a machine with two CPUs.
image: localhost/mobula:python
settleSeconds: 0
settings: |
  node.flags = ["-XX:TieredStopAtLevel=1"]
  executor.spares = 0
env: [{ name: STAGE, value: first }]
volumes: [{ name: work, configMap: { name: work } }]
volumeMounts: [{ name: work, mountPath: /mnt/work }]
control: { cpus: 50m, tmp: 10Mi }
worker: { replicas: 1, cpus: 150m, tmp: 10Mi, settings: node.cpus = 2 }
auto: { cpus: 50m, tmp: 10Mi }
