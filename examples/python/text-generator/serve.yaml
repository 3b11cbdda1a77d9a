listen: {port: 8000}
deployments:
  generator:
    python: "generator:Generator"
    with: {name: distilbert/distilgpt2}
    get-stream: {/generate: generate}
    environment: {HF_HUB_DISABLE_TELEMETRY: 1}
    max-ongoing: 4 # a stream keeps its state in local variables
    deploy-timeout: 20m # the first start downloads PyTorch and the model
