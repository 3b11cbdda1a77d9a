listen: {port: 8000}
deployments:
  rents:
    python: "rents:RentModel" # the class in rents.py, beside this file
    model: ./2025.csv
    post: {/rent: estimate}
    replicas: 2
