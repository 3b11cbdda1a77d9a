name: wave
steps:
  wave:
    sweep:
      python: "bumps:train" # the function in bumps.py, beside this file
      space:
        bumps: {range: [2, 20]}
        width: {log-uniform: [0.02, 0.5]}
        rate: {log-uniform: [0.001, 0.3]}
      minimize: error
      trials: 27
      scheduler: {asha: 9, reduction: 3}
      seed: 1
