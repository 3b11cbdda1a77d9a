name: fine-tune
python: {preload: [torch, transformers.models.bert.modeling_bert]}
inputs:
  epochs: {type: integer, default: 4}
vars:
  model: sentence-transformers/all-MiniLM-L6-v2
steps:
  fit:
    train:
      python: reviews:train
      with: {model_name: "${{ vars.model }}", epochs: "${{ input.epochs }}"}
      workers: 2
      retry: 1
  classify:
    python: reviews:classify
    with:
      model_name: ${{ vars.model }}
      checkpoint: ${{ steps.fit.checkpoint }}
      texts: [A wonderful little radio, The handle broke on the first day]
result:
  accuracy: ${{ steps.fit.metrics.accuracy }}
  labels: ${{ steps.classify }}
