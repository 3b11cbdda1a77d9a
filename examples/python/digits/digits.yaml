name: digits
steps:
  search:
    sweep:
      python: "digits:train"
      space:
        rate: {log-uniform: [1e-4, 1]}
        width: {choice: [32, 64, 128]}
      maximize: accuracy
      trials: 40
      scheduler: {asha: 9}
  test:
    python: "digits:test"
    with:
      model: ${{ steps.search.checkpoint }}
result:
  config: ${{ steps.search.config }}
  accuracy: ${{ steps.test }}
