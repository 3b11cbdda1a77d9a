# The JSON schema of workflow files, which `mobula workflow schema` prints as JSON. FileSchema adds the kinds of
# step. The readers in io.mobula.workflow.file decide what is valid; WorkflowSchemaTest checks that this agrees.
$schema: http://json-schema.org/draft-07/schema#
title: Mobula workflow
type: object
required: [name, steps]
additionalProperties: false
properties:
  name: {$ref: "#/definitions/text", description: The name under which the workflow is registered and started.}
  description: {$ref: "#/definitions/text", description: Says what the workflow is for.}
  labels:
    description: Select workflows, their runs and their triggers.
    type: object
    additionalProperties: {$ref: "#/definitions/text"}
  owners: {$ref: "#/definitions/texts", description: The people or teams to contact.}
  inputs:
    description: The inputs of a run. Expressions read them as input.NAME.
    type: object
    propertyNames: &name {$ref: "#/definitions/name"}
    additionalProperties:
      oneOf:
        - &type {$ref: "#/definitions/type"}
        - type: object
          required: [type]
          additionalProperties: false
          properties:
            type: *type
            items: *type
            choices: {description: The allowed values.}
            description: {type: string, description: Explains the input in forms.}
            default: {description: "The value if none is given; null makes the input optional."}
  vars: {type: object, propertyNames: *name, description: Named values. Expressions read them as vars.NAME.}
  zone: {type: string, description: "The time zone of dates and cron expressions. Default: UTC."}
  class-path: {$ref: "#/definitions/texts", description: The jars with the records of the steps "java".}
  catalog:
    description: The locations of assets, or the name of a file that has them.
    type: [string, object]
    additionalProperties: false
    properties:
      root: &root {type: string, description: "The folder or s3:// address at which relative paths begin."}
      store: &store {type: string, description: The store for tables without an entry.}
      share-cache: &shares {type: boolean, description: Keeps the results of cached steps in the store too.}
      assets: &entries
        type: object
        additionalProperties:
          type: [string, object]
          required: [path]
          additionalProperties: false
          properties: {path: {type: string}, format: {enum: [csv, json-lines, parquet, bytes]}, csv: {type: object}}
      environments:
        type: object
        additionalProperties:
          type: object
          additionalProperties: false
          properties: {root: *root, store: *store, share-cache: *shares, assets: *entries}
  defaults:
    description: "The policies of each command, HTTP call and record that does not set them."
    type: object
    additionalProperties: false
    properties:
      retry: &retry
        description: "The number of retries, or a rule. Default: 3 for a task."
        oneOf:
          - &count {type: integer, minimum: 0}
          - type: object
            required: [times]
            additionalProperties: false
            properties:
              times: *count
              delay: &time {$ref: "#/definitions/time"}
              factor: {type: number, minimum: 1}
              jitter: &share {type: number, minimum: 0, maximum: 1}
              at-most: *time
              "on": &texts {$ref: "#/definitions/texts"}
      timeout: &timeout {$ref: "#/definitions/time", description: The limit for each attempt.}
      deadline: &deadline {$ref: "#/definitions/time", description: The limit for all attempts and waits.}
      pool: &pool
        description: "The name of a mutex, or a pool with slots or with a rate."
        oneOf:
          - &text {$ref: "#/definitions/text"}
          - type: object
            required: [name]
            oneOf: [{required: [slots]}, {required: [starts, per]}]
            additionalProperties: false
            properties:
              name: *text
              slots: &positive {type: integer, minimum: 1}
              starts: *positive
              per: *time
              slots-per-key: *positive
      pool-key: &key {$ref: "#/definitions/text", description: Steps of different keys take turns in a pool.}
      cpus: &amount {type: number, minimum: 0}
      gpus: *amount
      memory: &size {type: string, pattern: "^\\d{1,9} ?(MiB|GiB)$"}
      resources: &resources {type: object, properties: {memory: *size, where: {type: [string, number]}}, additionalProperties: *amount}
      priority: &priority {enum: [low, normal, high]}
      cache: &cache
        description: Reuses a result of any run with the same code and values for this time.
        oneOf:
          - *time
          - {type: object, required: [for], additionalProperties: false, properties: {for: *time, keys: *texts}}
      at-most-once: &once {type: boolean, description: Never repeats a task after a crash.}
  triggers:
    description: The events that start runs. Each is stored as WORKFLOW.NAME.
    type: object
    propertyNames: *name
    additionalProperties:
      type: object
      additionalProperties: false
      oneOf: [{required: [cron]}, {required: [every]}, {required: [webhook]}, {required: [files]}, {required: [after]},
              {required: [stale]}, {required: [changed]}, {required: [deadline]}, {required: [once]}]
      dependencies:
        zone: [cron]
        ends: [after]
        deadline: [within]
        within: [deadline]
        matching: [files]
        poll-every: {anyOf: [{required: [files]}, {required: [stale]}, {required: [changed]}]}
      properties:
        cron: {type: string, description: "Five fields: minute, hour, day, month, weekday."}
        zone: {type: string}
        every: *time
        once: {type: string, description: "A time or a date. Starts one run then, or at once if it has passed."}
        webhook: {type: string, description: The name of the secret with which requests are signed.}
        files: {type: string, description: "The absolute path of a folder, or s3://bucket/folder."}
        matching: {type: string}
        poll-every: *time
        region: {type: string}
        endpoint: {type: string}
        credentials: {type: object, required: [key-id, key], additionalProperties: false, properties: {key-id: *text, key: *text}}
        after: {type: string, description: The name of another workflow.}
        deadline: {type: string, description: "A trigger with a schedule, such as nightly.nights. Starts a run for each of its times without a success in time."}
        within: *time
        stale: {type: string, description: An asset of this workflow. It is refreshed when it is missing or stale.}
        changed: {$ref: "#/definitions/texts", description: Starts a run when all these assets have new versions.}
        ends: {oneOf: [&end {enum: [succeeded, failed, cancelled]}, {type: array, items: *end}]}
        unless:
          description: Starts a run only if a trigger has not fired, or a workflow has not succeeded, within a time.
          type: object
          required: [within]
          oneOf: [{required: [fired]}, {required: [succeeded]}]
          additionalProperties: false
          properties: {fired: *text, succeeded: *text, within: *time}
        missed: {enum: [last, all, none]}
        overlap: {enum: [queue, skip, replace, allow]}
        start-paused: {type: boolean, description: A new trigger is paused until somebody resumes it.}
        input: {type: object}
  notify:
    description: Messages about runs that fail, wait for a signal or are slow. Each rule is stored as WORKFLOW.NAME.
    type: object
    propertyNames: *name
    additionalProperties:
      type: object
      additionalProperties: false
      oneOf: [{required: [slack]}, {required: [webhook]}, {required: [webhook-in-secret]}, {required: [mail]}, {required: [command]},
              {required: [mlflow]}]
      dependencies: {secrets: {anyOf: [{required: [command]}, {required: [mlflow]}]}, experiment: [mlflow]}
      properties:
        slack: {type: string, description: The name of the secret with the URL of an incoming webhook.}
        webhook: {type: string, description: A URL.}
        webhook-in-secret: {type: string, description: The name of the secret with the URL.}
        signed-with: {type: string, description: The name of the secret that signs the requests of a webhook.}
        mail:
          type: object
          required: [server, from, to]
          additionalProperties: false
          properties:
            server: {type: string, description: "smtp://host or smtps://host"}
            from: {type: string}
            to: *texts
            login: {type: object, required: [user, password], additionalProperties: false, properties: {user: *text, password: *text}}
            tls: {type: boolean}
        command: *texts
        mlflow: {type: string, description: "The URL of an MLflow server, which gets each run with its steps."}
        experiment: {type: string, description: "Default: the name of the workflow."}
        secrets: {$ref: "#/definitions/textMap"}
        trust: {type: string, description: The absolute path of a PEM file on the control nodes.}
        timeout: *time
        "on": {oneOf: [&event {enum: [failed, waiting, slow, succeeded]}, {type: array, items: *event}]}
        slow-after: *time
  steps: &steps {$ref: "#/definitions/steps"}
  result: &result {description: "The result. Default: that of the last step, if there is only one."}
  on-failure: &failure {$ref: "#/definitions/steps", description: Steps that run after a failure. The failure stays.}
  finally: &finally {$ref: "#/definitions/steps", description: "Steps that run at the end, also after a failure or a cancel. They can read outcome.state."}
  after-failure: &afterFailure
    description: What the other steps do after a failure. With stop nothing new starts; cancel also interrupts running tasks.
    enum: [continue, stop, cancel]
  retry: *retry
  timeout: *timeout
  deadline: *deadline
  pool: *pool
  pool-key: *key
  cpus: *amount
  gpus: *amount
  memory: *size
  resources: *resources
  priority: *priority
  cache: *cache
  at-most-once: *once
definitions:
  name: {type: string, pattern: "^[^\\x00-@\\[-^`{-~][^\\x00-,./:-@\\[-^`{-~]{0,99}$"}
  text: {type: [string, number, boolean]}
  scalar: {type: [string, number, boolean, "null"]}
  size: *size
  texts: {type: [string, number, boolean, array], items: *text}
  textMap: {type: object, additionalProperties: *text}
  code:
    oneOf:
      - &code {type: [string, object], required: [file], additionalProperties: false, properties: {file: *text}}
      - {type: array, items: *code}
  time: {type: string, pattern: "^(\\d{1,9} ?(ms|s|m|h|d) ?){1,5}$"}
  type: {enum: [text, integer, number, boolean, date, time, url, list, object, any]}
  condition: {type: [boolean, string], pattern: "^\\$\\{\\{[\\s\\S]*\\}\\}$"}
  steps: {type: object, minProperties: 1, propertyNames: *name, additionalProperties: {$ref: "#/definitions/step"}}
  step:
    type: object
    additionalProperties: false
    oneOf:
      - required: [signal]
      - required: [sleep]
      - required: [workflow]
      - required: [value]
      - required: [assert]
      - required: [wait-for]
      - {required: [start], not: {required: [retry]}}
      - required: [switch, cases]
      - required: [steps]
    dependencies:
      input: [workflow]
      message: [assert]
      for-each: [steps]
      until: {required: [steps], not: {anyOf: [{required: [for-each]}, {required: [after-failure]}]}}
      first: [until]
      every: [until]
      max-rounds: [until]
      cases: [switch]
      default: [switch]
      as: [for-each]
      concurrency: [for-each]
      min-success: [for-each]
      drop-skipped: [for-each]
      after-failure: [steps]
      result: [steps]
      on-failure: &block {required: [steps], not: {anyOf: [{required: [for-each]}, {required: [until]}]}}
      finally: *block
    properties:
      signal:
        description: Waits for a signal.
        type: [string, object]
        additionalProperties: false
        properties:
          name: *text
          type: {enum: [text, integer, number, boolean, list, object, any]}
          question: {$ref: "#/definitions/text", description: The text for the person who answers.}
          at-most: *time
      sleep:
        oneOf:
          - *time
          - {type: object, required: [until], additionalProperties: false, properties: {until: {type: string, description: A time or a date.}}}
      workflow: {type: string, description: "Another workflow file, or `module:name` of a workflow in Python. It runs as a part of this run."}
      input: {type: object}
      value: {description: A step whose result is this value.}
      assert: {$ref: "#/definitions/condition", description: Fails unless the condition holds.}
      message: *text
      for-each: {type: [array, string], description: Runs the steps for each item of this list.}
      as: *name
      until: {$ref: "#/definitions/condition", description: Repeats the steps until this holds after a round.}
      first: {description: "The value of loop.previous in the first round. Default: null."}
      every: {$ref: "#/definitions/time", description: The pause between two rounds. It takes no CPU.}
      max-rounds: *positive
      switch: {$ref: "#/definitions/text", description: Runs the steps of the case that has this value.}
      cases: {type: object, minProperties: 1, additionalProperties: *steps}
      default: *steps
      start:
        description: Starts a run of a registered workflow, and waits for its success.
        type: [string, object]
        required: [workflow]
        additionalProperties: false
        properties:
          workflow: *text
          input: {description: The input of that workflow.}
          wait: {type: boolean, description: "Default: true."}
          every: *time
      wait-for:
        description: Waits for the run of another workflow that has the same date.
        type: [string, object]
        required: [workflow]
        additionalProperties: false
        properties:
          workflow: *text
          scheduled: {type: string, description: "A date, or an exact time. Default: the date of this run."}
          ends: {oneOf: [*end, {type: array, minItems: 1, items: *end}]}
          every: *time
      concurrency: *positive
      min-success: *share
      drop-skipped: {type: boolean, description: "Leaves skipped items out of the result. Default: each gives null."}
      after-failure: *afterFailure
      steps: *steps
      result: *result
      on-failure: *failure
      finally: *finally
      produces:
        description: The assets of which each success makes a version.
        oneOf:
          - &asset
            type: [string, number, boolean, object]
            required: [asset]
            additionalProperties: false
            properties:
              asset: *text
              max-age: *time
              partitions:
                description: Divides the asset by time, from this first date or month on, or by name.
                type: object
                additionalProperties: false
                oneOf: [{required: [hours]}, {required: [days]}, {required: [weeks]}, {required: [months]},
                        {required: [names]}, {required: [added]}, {required: [files]}]
                properties:
                  hours: {type: string}
                  days: {type: string}
                  weeks: {type: string}
                  months: {type: string, description: "The first month, such as 2026-03."}
                  until: {type: string, description: "A day of the last period. Default: no end."}
                  zone: {type: string, description: "Default: the zone of the file."}
                  names: *texts
                  added: {type: string, description: The name of a set to which `mobula assets add-partitions` adds names.}
                  files: {type: string, description: "A versioned folder. The step runs for each new or changed file of it."}
                  glob: {type: string, description: "The files or folders that are partitions. Default: /*"}
              new-each-time: {type: boolean, description: "Makes a new version, also if the step's output is the same."}
          - {type: array, items: *asset}
      reads:
        description: The assets that the step reads, besides those of earlier steps.
        oneOf:
          - &read
            type: [string, number, boolean, object]
            required: [asset]
            additionalProperties: false
            properties:
              asset: *text
              partitions:
                description: "The partitions that it reads. Default: those of its own period or name."
                oneOf:
                  - {enum: [all]}
                  - {type: object, minProperties: 1, maxProperties: 1, additionalProperties: false,
                     properties: {last: *positive, previous: *positive}}
          - {type: array, items: *read}
      checks:
        description: Makes the step a check of this asset. A failure blocks the asset unless the level is warn.
        type: [string, object]
        required: [asset]
        additionalProperties: false
        properties: {asset: *text, level: {enum: [warn, block]}}
      after: {$ref: "#/definitions/texts", description: "Steps that this one waits for, besides those that it reads."}
      join:
        description: Which ends of its dependencies let the step run.
        enum: [all-succeeded, all-failed, all-skipped, all-done, all-done-one-succeeded, one-succeeded, one-failed,
               one-done, none-failed, none-failed-one-succeeded, none-skipped, always]
      when: {$ref: "#/definitions/condition", description: Skips the step unless the condition holds.}
      retry: *retry
      timeout: *timeout
      deadline: *deadline
      pool: *pool
      pool-key: *key
      cpus: *amount
      gpus: *amount
      memory: *size
      resources: *resources
      priority: *priority
      cache: *cache
      at-most-once: *once
