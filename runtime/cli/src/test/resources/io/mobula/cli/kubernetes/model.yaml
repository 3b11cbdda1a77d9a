listen: { host: node.host, port: 8000 }
deployments:
  model:
    python: "model:Model"
    get: { /stage: stage }
