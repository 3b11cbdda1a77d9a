# The JSON schema of workflow files, which `mobula workflow schema` prints as JSON. FileSchema adds the kinds of
# step. The readers in io.mobula.workflow.file decide what is valid; WorkflowSchemaTest checks that this agrees.
$schema: http://json-schema.org/draft-07/schema#
title: Mobula workflow
type: object
required: [name, steps]
additionalProperties: false
properties:
  name: {$ref: "#/definitions/text", description: The name under which the workflow is registered and started.}
  description: {$ref: "#/definitions/scalar", description: Says what the workflow is for.}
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
        - {$ref: "#/definitions/type"}
        - type: object
          required: [type]
          additionalProperties: false
          properties:
            type: {$ref: "#/definitions/type", description: The type of the input.}
            items: {$ref: "#/definitions/type", description: The type of the items of a list.}
            choices: {description: The allowed values.}
            description: {type: string, description: Explains the input in forms.}
            default: {description: "The value if none is given; null makes the input optional."}
  vars: {type: object, propertyNames: *name, description: Named values. Expressions read them as vars.NAME.}
  zone:
    type: string
    description: >-
      The time zone of dates and cron expressions. Default: the zone of the file's cron triggers if all have the same,
      else UTC. In this comparison, a trigger that names no zone has UTC.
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
        description: The path of each asset or pattern of names.
        type: object
        additionalProperties:
          type: [string, object]
          required: [path]
          additionalProperties: false
          properties:
            path: {type: string, description: A file or a folder.}
            format: {enum: [csv, json-lines, parquet, bytes], description: "Default: the format that the end of the path names, or else bytes."}
            csv: {type: object, description: "The options of Csv, by their names in Java."}
      environments:
        description: The keys that differ in each environment. The option --env chooses one.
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
          - {type: integer, minimum: 0}
          - type: object
            required: [times]
            additionalProperties: false
            properties:
              times: {type: integer, minimum: 0, description: The number of retries after the first attempt.}
              delay: {$ref: "#/definitions/time", description: "The first pause. Default: 100ms."}
              factor: {type: number, minimum: 1, description: "Each further pause grows by this factor. Default: 2."}
              jitter: {type: number, minimum: 0, maximum: 1, description: "Each pause is shortened at random by up to this share. Default: 0.2."}
              at-most: {$ref: "#/definitions/time", description: No retry starts later than this after the start of the first attempt.}
              "on": {$ref: "#/definitions/texts", description: "The classes of the exceptions that cause a retry, or timeout. Default: all."}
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
              name: {$ref: "#/definitions/text", description: The name of the pool.}
              slots: {type: integer, minimum: 1, description: How many steps may run at a time.}
              starts: {type: integer, minimum: 1, description: How many steps may start in each period.}
              per: {$ref: "#/definitions/time", description: The length of that period.}
              slots-per-key: {type: integer, minimum: 1, description: How many slots the steps of one pool-key may hold.}
      pool-key: &key {$ref: "#/definitions/text", description: Steps of different keys take turns in a pool.}
      cpus: &cpus {type: number, minimum: 0, description: "The CPUs that a task reserves. Default: 1."}
      gpus: &gpus {type: number, minimum: 0, description: The GPUs that a task reserves.}
      memory: &memory {$ref: "#/definitions/size", description: The memory that a task reserves.}
      resources: &resources
        description: The resources that a task reserves, and the nodes on which it may run.
        type: object
        properties:
          memory: *memory
          where: {type: [string, number], description: "Chooses nodes by their labels, as in zone=a."}
        additionalProperties: {type: number, minimum: 0, description: The amount of the resource with this name.}
      priority: &priority {enum: [low, normal, high], description: Waiting steps with a higher priority start first.}
      cache: &cache
        description: Reuses a result of any run with the same code and values for this time. With false, the step inherits no cache.
        oneOf:
          - {const: false}
          - &time {$ref: "#/definitions/time"}
          - type: object
            required: [for]
            additionalProperties: false
            properties:
              for: {$ref: "#/definitions/time", description: How long a result is reused.}
              keys: {$ref: "#/definitions/texts", description: Further texts that must be equal for a hit.}
              files: {$ref: "#/definitions/texts", description: The absolute paths of files or folders that must be unchanged for a hit.}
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
        zone: {type: string, description: "The time zone of the cron expression. Default: the zone of the file."}
        every: {$ref: "#/definitions/time", description: Starts a run at each multiple of this period since 1970.}
        once: {type: string, description: "A time or a date. Starts one run then, or at once if it has passed."}
        webhook: {type: string, description: The name of the secret with which requests are signed.}
        files: {type: string, description: "The absolute path of a folder, or s3://bucket/folder."}
        matching: {type: string, description: "A pattern that selects files, such as *.csv."}
        poll-every: {$ref: "#/definitions/time", description: "The pause between two looks at the files or assets. Default: 10s."}
        region: {type: string, description: The region of the bucket.}
        endpoint: {type: string, description: The URL of an S3 server other than Amazon's.}
        credentials:
          description: The access key for S3.
          type: object
          required: [key-id, key]
          additionalProperties: false
          properties:
            key-id: {$ref: "#/definitions/text", description: The name of the secret with the id of the key.}
            key: {$ref: "#/definitions/text", description: The name of the secret with the key.}
        after: {type: string, description: Starts a run when a run of the workflow with this name ends.}
        deadline: {type: string, description: "A trigger with a schedule, such as nightly.nights. Starts a run for each of its times without a success in time."}
        within: {$ref: "#/definitions/time", description: How long after its scheduled time a run must have succeeded.}
        stale: {type: string, description: An asset of this workflow. It is refreshed when it is missing or stale.}
        changed: {$ref: "#/definitions/texts", description: Starts a run when all these assets have new versions.}
        ends:
          description: "The ends of the other workflow that start a run. Default: succeeded."
          oneOf: [&end {enum: [succeeded, failed, cancelled]}, {type: array, items: *end}]
        unless:
          description: Starts a run only if a trigger has not fired, or a workflow has not succeeded, within a time.
          type: object
          required: [within]
          oneOf: [{required: [fired]}, {required: [succeeded]}]
          additionalProperties: false
          properties:
            fired: {$ref: "#/definitions/text", description: The name of the trigger.}
            succeeded: {$ref: "#/definitions/text", description: The name of the workflow.}
            within: {$ref: "#/definitions/time", description: How far to look back from the scheduled time.}
        missed: {enum: [last, all, none], description: "Which of the times that passed during an outage get a run. Default: all; last if the schedule may leave out times by its overlap or an unless."}
        overlap: {enum: [queue, skip, replace, allow], description: What happens while the trigger's latest run has not ended.}
        when: {$ref: "#/definitions/condition", description: The trigger exists only if this constant condition holds.}
        start-paused: {$ref: "#/definitions/condition", description: A new trigger is paused until somebody resumes it.}
        input: {type: object, description: The input of each run.}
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
        webhook: {type: string, description: The URL that gets each message.}
        webhook-in-secret: {type: string, description: The name of the secret with the URL.}
        signed-with: {type: string, description: The name of the secret that signs the requests of a webhook.}
        mail:
          description: Sends a mail.
          type: object
          required: [server, from, to]
          additionalProperties: false
          properties:
            server: {type: string, description: "smtp://host or smtps://host"}
            from: {type: string, description: The address of the sender.}
            to: {$ref: "#/definitions/texts", description: The addresses of the recipients.}
            login:
              description: The account on the server.
              type: object
              required: [user, password]
              additionalProperties: false
              properties:
                user: {$ref: "#/definitions/text", description: The name of the secret with the user's name.}
                password: {$ref: "#/definitions/text", description: The name of the secret with the password.}
            tls: {type: boolean, description: "With false, mail is sent without TLS and without a login. Default: true."}
        command: {$ref: "#/definitions/texts", description: A program and its arguments. It runs for each message.}
        mlflow: {type: string, description: "The URL of an MLflow server, which gets each run with its steps."}
        experiment: {type: string, description: "The experiment in MLflow. Default: the name of the workflow."}
        secrets: {$ref: "#/definitions/textMap", description: The name of a secret for each environment variable.}
        trust: {type: string, description: The absolute path of a PEM file on the control nodes.}
        timeout: {$ref: "#/definitions/time", description: "The limit for each attempt to send. Default: 30s."}
        "on":
          description: "The events to report. Default: failed, waiting and slow; for mlflow, failed and succeeded."
          oneOf: [&event {enum: [failed, waiting, slow, succeeded, retrying]}, {type: array, items: *event}]
        when: {$ref: "#/definitions/condition", description: The rule exists only if this constant condition holds.}
        slow-after: {$ref: "#/definitions/time", description: A run counts as slow after this time.}
  steps: &steps {$ref: "#/definitions/steps", description: "The steps, by their names."}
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
  cpus: *cpus
  gpus: *gpus
  memory: *memory
  resources: *resources
  priority: *priority
  cache: *cache
  at-most-once: *once
definitions:
  name: {type: string, pattern: "^[^\\x00-@\\[-^`{-~][^\\x00-,./:-@\\[-^`{-~]{0,99}$"}
  text: {type: [string, number, boolean]}
  scalar: {type: [string, number, boolean, "null"]}
  size: {type: string, pattern: "^\\d{1,9} ?(MiB|GiB)$"}
  texts: {type: [string, number, boolean, array], items: *text}
  textMap: {type: object, additionalProperties: *text}
  code:
    oneOf:
      - &code
        type: [string, object]
        required: [file]
        additionalProperties: false
        properties:
          file: {$ref: "#/definitions/text", description: A file beside the workflow that has the code.}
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
      - required: [last-success]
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
          name: {$ref: "#/definitions/text", description: "The name of the signal. Default: the step's name."}
          type: {enum: [text, integer, number, boolean, list, object, any], description: The type of the payload.}
          question: {$ref: "#/definitions/text", description: The text for the person who answers.}
          at-most: {$ref: "#/definitions/time", description: "After this time the wait ends, and its result is null."}
      sleep:
        description: Waits for a duration, or until a time.
        oneOf:
          - *time
          - {type: object, required: [until], additionalProperties: false, properties: {until: {type: string, description: A time or a date.}}}
      workflow: {type: string, description: "Another workflow file, or `module:name` of a workflow in Python. It runs as a part of this run."}
      input: {type: object, description: The input of the inner workflow.}
      value: {description: A step whose result is this value.}
      assert: {$ref: "#/definitions/condition", description: Fails unless the condition holds.}
      message: {$ref: "#/definitions/text", description: The message of the failure.}
      for-each: {type: [array, string], description: Runs the steps for each item of this list.}
      as: {$ref: "#/definitions/name", description: "The name under which expressions read the item. Default: item."}
      until: {$ref: "#/definitions/condition", description: Repeats the steps until this holds after a round.}
      first: {description: "The value of loop.previous in the first round. Default: null."}
      every: {$ref: "#/definitions/time", description: The pause between two rounds. It takes no CPU.}
      max-rounds: {type: integer, minimum: 1, description: "The loop fails after this many rounds. Default: 1000, or no limit with every."}
      switch: {$ref: "#/definitions/text", description: Runs the steps of the case that has this value.}
      cases: {type: object, minProperties: 1, additionalProperties: *steps, description: The steps for each value.}
      default: {$ref: "#/definitions/steps", description: "The steps for any other value. Without them, such a value fails the step."}
      start:
        description: Starts a run of a registered workflow, and waits for its success.
        type: [string, object]
        required: [workflow]
        additionalProperties: false
        properties:
          workflow: {$ref: "#/definitions/text", description: The name of the workflow.}
          input: {description: The input of that workflow.}
          wait: {type: boolean, description: "With false, the step ends once the run has started. Default: true."}
          every: {$ref: "#/definitions/time", description: "The pause between two looks at the run. Default: 10s."}
      last-success: {$ref: "#/definitions/text", description: "Finds the last successful run of the named workflow that is scheduled before this run."}
      wait-for:
        description: Waits for the run of another workflow that has the same date.
        type: [string, object]
        required: [workflow]
        additionalProperties: false
        properties:
          workflow: {$ref: "#/definitions/text", description: The name of the workflow.}
          step:
            $ref: "#/definitions/text"
            description: >-
              The path of a task of that run. Its success ends the wait. If the task fails or is skipped, the run counts
              as failed when it has ended.
          scheduled: {type: string, description: "A date, or an exact time. Default: the date of this run."}
          ends:
            description: "The ends of the run that count. Default: succeeded."
            oneOf: [*end, {type: array, minItems: 1, items: *end}]
          every: {$ref: "#/definitions/time", description: "The pause between two looks at the runs. Default: 30s."}
      concurrency: {type: integer, minimum: 1, description: "How many items are under way at a time. Default: 1024."}
      min-success: {type: number, minimum: 0, maximum: 1, description: "The share of the items that must succeed. Default: 1."}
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
              asset: &assetName {$ref: "#/definitions/text", description: The name of the asset.}
              max-age: {$ref: "#/definitions/time", description: The asset is stale when it was last made longer ago than this.}
              partitions:
                description: Divides the asset by time, from this first date or month on, or by name.
                type: object
                additionalProperties: false
                oneOf: [{required: [hours]}, {required: [days]}, {required: [weeks]}, {required: [months]},
                        {required: [names]}, {required: [added]}, {required: [files]}]
                properties:
                  hours: {type: string, description: The date of the first hour.}
                  days: {type: string, description: The first day.}
                  weeks: {type: string, description: The first day of the first week.}
                  months: {type: string, description: "The first month, such as 2026-03."}
                  until: {type: string, description: "A day of the last period. Default: no end."}
                  zone: {type: string, description: "Default: the zone of the file."}
                  names: {$ref: "#/definitions/texts", description: The names of the partitions.}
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
              asset: *assetName
              partitions:
                description: "The partitions that it reads. Default: those of its own period or name."
                oneOf:
                  - {enum: [all]}
                  - type: object
                    minProperties: 1
                    maxProperties: 1
                    additionalProperties: false
                    properties:
                      last: {type: integer, minimum: 1, description: Reads this many periods up to the last one that overlaps its own.}
                      previous: {type: integer, minimum: 1, description: Reads this many periods before its own.}
          - {type: array, items: *read}
      checks:
        description: Makes the step a check of this asset. A failure blocks the asset unless the level is warn.
        type: [string, object]
        required: [asset]
        additionalProperties: false
        properties:
          asset: *assetName
          level: {enum: [warn, block], description: "What a failure of the check does. Default: block."}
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
      cpus: *cpus
      gpus: *gpus
      memory: *memory
      resources: *resources
      priority: *priority
      cache: *cache
      at-most-once: *once
