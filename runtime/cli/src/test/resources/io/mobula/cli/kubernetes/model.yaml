listen: { host: node.host, port: 8000, without-tokens: true }
deployments:
  model:
    python: "model:Model"
    get: { /stage: stage }
