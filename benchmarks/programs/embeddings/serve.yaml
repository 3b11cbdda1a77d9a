# The benchmark fills in a free port and the folder of the model.
listen: {port: 8000}
deployments:
  embed:
    python: "embedder:Embedder"
    model: ./all-MiniLM-L6-v2
    post-batched: {/embed: embed}
    max-ongoing: 1 # one batch at a time, as with Ray's serve.batch
