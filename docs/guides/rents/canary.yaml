deployments:
  rents:
    python: "rents:RentModel"
    model: ./2026.csv
    post: {/rent: estimate}
    replicas: 2
    canary: 20
    rollback-on-errors: {share: 0.05, watch: 10m}
