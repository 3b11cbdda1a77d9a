# No step can run: no node has the resource or the interpreter. Do not edit this folder: release f9ca2fbd has recorded its hashes.
name: every-kind
python: {project: code, interpreter: absent-python, preload: json}
catalog: {store: store}
inputs: {word: {type: text, default: a}, n: {type: integer, default: 2}}
vars: {host: "http://localhost"}
defaults: {resources: {absent: 1}}
steps:
  command: {command: [echo, a], env: {B: 1.10, A: x}, files: greet.sh, outputs: [b, a], produces: words}
  command-with-values:
    command: [echo, "${{ input.word }}"]
    write: {a.txt: "${{ input.n }}", b.json: {z: 1, a: [x]}}
    secrets: {TOKEN: shop}
    image: alpine
    cache: 1h
  shell: {shell: date | cat, pipefail: true, artifacts: {files: [b, a], store: /store, keep-after-failure: true}}
  script: {script: [greet.sh, "${{ input.word }}"], model: {folder: out, store: /store}, produces: model}
  http: {http: "${{ vars.host }}/a"}
  http-json: {http: {url: "${{ vars.host }}/${{ input.word }}", json: {b: 1, a: null}, headers: {B: b}, secrets: {A: a}}}
  http-form: {http: {url-in-secret: api, path: "/${{ input.n }}", method: PUT, form: {b: 1, a: x}}}
  http-body: {http: {url: "http://localhost", body: text}, checks: other}
  java: {java: io.mobula.workflow.EveryKindTest.Greeting, with: {name: "${{ input.word }}"}}
  java-action: {java: io.mobula.workflow.EveryKindTest.Nothing}
  python: {python: "model:fit", with: {z: {y: 1, x: [0.5]}, a: "${{ input.n }}"}, env: {A: b}, secrets: {T: shop}, produces: fitted}
  python-plain: {python: "model:fit", cache: 1h}
  notebook: {notebook: report.ipynb, with: {rate: 2}, outputs: [b, a]}
  sweep:
    sweep:
      python: model:fit
      with: {b: 1, a: 2}
      secrets: {T: shop}
      space:
        z: {uniform: [0, 1], points: 3}
        y: {log-uniform: [0.1, 1]}
        x: {range: [1, 9], step: 2}
        w: {log-range: [1, 64], points: 4}
        v: {choice: [a, null, {b: 1, a: 2}]}
        u: 0.5
      maximize: score
      search: tpe
      scheduler: {asha: 9, grace: 2, reduction: 3, pace: eager}
      trials: ${{ input.n }}
      concurrency: 1
      seed: 7
      goal: 0.9
      patience: 5
      retry: 0
      budget: 1h
      trial-timeout: 5m
      cpus: 0.5
      memory: 1MiB
      mlflow: ${{ vars.host }}
      experiment: first
    when: false # it would call its MLflow server
  sweep-plain: {sweep: {python: "model:fit", space: {a: 1}, minimize: loss, repeats: 2}, retry: 0, produces: best}
  sweep-band: {sweep: {python: "model:fit", space: {a: 1}, minimize: loss, scheduler: {hyper-band: 9}}}
  sweep-median: {sweep: {python: "model:fit", space: {a: 1}, minimize: loss, scheduler: {median-stopping: 9, min-trials: 2}}}
  sweep-population:
    sweep: {python: "model:fit", space: {a: {uniform: [0, 1]}}, minimize: loss, scheduler: {population-based: 9, interval: 3, change: a}}
  train: {train: {python: "model:fit", with: {b: 1, a: 2}, workers: 1, restarts: 0, timeout: 1m, start-timeout: 2m}}
  train-script: {train: {script: [./model.py, "${{ input.word }}"], workers: {min: 1, max: "${{ input.n }}"}, strategy: spread, resources: {absent: 1}}}
  table:
    table:
      read: sales
      join: [{asset: shops, on: {shop: id}, kind: left, drop: name}, {asset: days, on: [day]}]
      add: {z: price * 2, a: null}
      where: price > 0
      group-by: [shop]
      compute: {total: sum(z), n: count(*)}
      select: [shop, total]
      distinct: true
      sort: total
    reads: rates
    produces: totals
  table-java: {table: {read: sales, map: io.mobula.workflow.EveryKindTest.Rows, actors: 2, batch: 5}, produces: rows}
  table-python: {table: {read: sales, map: "model:Scorer", with: {a: 1}, columns: {z: BIGINT, a: DOUBLE}, gpus: 0.5}, produces: scores}
  flow: {workflow: "model:fit", input: {b: 1, a: 2}}
  sql: {sql: {database: {url-in-secret: db}, run: "SELECT :a", with: {a: "${{ input.n }}"}, max-rows: 5, transaction: false}}
  slack: {slack: {url-in-secret: chat, text: "${{ input.word }}"}}
  mail: {mail: {server: "smtp://localhost", from: a@example.org, to: [b@example.org], subject: a, text: b, tls: false}}
result: 1
