openapi: 3.1.0
info:
  title: Sweeps and training runs
  version: "1"
tags:
  - name: sweeps
    description: The trials of sweeps. A sweep is a run, so `/api/v1/runs/{id}` has its state, and cancels or deletes it.
  - name: training
    description: The metrics and ranks of training runs, which are runs too.
paths:
  /api/v1/sweeps:
    get:
      operationId: listSweeps
      tags: [sweeps]
      summary: List sweeps with their best values, the newest first
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/ListedState"
        - $ref: "#/components/parameters/ListedWorkflow"
        - $ref: "#/components/parameters/ListedParent"
        - $ref: "#/components/parameters/ListedText"
        - $ref: "#/components/parameters/ListedLimit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of sweeps.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunHeadlinePage" } } }
  /api/v1/sweeps/{id}:
    get:
      operationId: getSweep
      tags: [sweeps]
      summary: Get the counts, the best trial and the first failure of a sweep
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/RecordedRunId" }]
      responses:
        "200":
          description: The sweep.
          content: { application/json: { schema: { $ref: "#/components/schemas/Sweep" } } }
  /api/v1/sweeps/{id}/trials:
    get:
      operationId: listTrials
      tags: [sweeps]
      summary: List the trials that have started
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RecordedRunId"
        - $ref: "#/components/parameters/TrialStatusFilter"
        - $ref: "#/components/parameters/TrialWhere"
        - $ref: "#/components/parameters/TrialText"
        - name: sort
          in: query
          description: A column, after `-` for the descending order. By default the best trial comes first.
          schema: { type: string, maxLength: 500 }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of trials.
          content: { application/json: { schema: { $ref: "#/components/schemas/TrialPage" } } }
  /api/v1/sweeps/{id}/csv:
    get:
      operationId: downloadTrials
      tags: [sweeps]
      summary: Download trials in the form of `Results.toCsv`
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RecordedRunId"
        - $ref: "#/components/parameters/TrialStatusFilter"
        - $ref: "#/components/parameters/TrialWhere"
        - $ref: "#/components/parameters/TrialText"
      responses:
        "200":
          description: One line for each trial. Text that a spreadsheet would run as a formula begins with an apostrophe.
          content: { text/csv: { schema: { type: string } } }
  /api/v1/sweeps/{id}/curves:
    get:
      operationId: getTrialCurves
      tags: [sweeps]
      summary: Get the learning curves of the best trials, and of some that run or have failed
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RecordedRunId"
        - name: metric
          in: query
          description: One of the sweep's `curves`. The default is the objective.
          schema: { type: string, maxLength: 500 }
        - name: trials
          in: query
          description: The largest number of curves. Running trials get up to half of them.
          schema: { type: integer, minimum: 1, maximum: 200, default: 40 }
        - $ref: "#/components/parameters/CurvePoints"
        - $ref: "#/components/parameters/TrialStatusFilter"
        - $ref: "#/components/parameters/TrialWhere"
        - $ref: "#/components/parameters/TrialText"
      responses:
        "200":
          description: The curves, the best trial first.
          content: { application/json: { schema: { $ref: "#/components/schemas/TrialCurves" } } }
  /api/v1/sweeps/{id}/coordinates:
    get:
      operationId: getTrialCoordinates
      tags: [sweeps]
      summary: Get the parameters and values of trials as columns
      description: >-
        The trials with a value come first, from the best to the worst, and then the failed ones. Of more than 5,000
        trials, the answer has the first 500 and an even selection of the others.
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/RecordedRunId" }]
      responses:
        "200":
          description: Up to 16 parameters and then the objective, the best trial first.
          content: { application/json: { schema: { $ref: "#/components/schemas/TrialCoordinates" } } }
  /api/v1/sweeps/{id}/importance:
    get:
      operationId: getParameterImportance
      tags: [sweeps]
      summary: Estimate how much each parameter matters
      description: The first-order Sobol' index of each parameter for the ranks of the objective.
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/RecordedRunId" }]
      responses:
        "200":
          description: The estimates, the highest first.
          content: { application/json: { schema: { $ref: "#/components/schemas/ParameterImportance" } } }
  /api/v1/sweeps/{id}/requests:
    post:
      operationId: sendSweepRequest
      tags: [sweeps]
      summary: Add a trial, ask for one, or tell its result
      description: >-
        The sweep must be saved and running, and have a space and an objective of names. All actions but `add` need a
        sweep without a function. The answer comes when the effect is on disk.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RecordedRunId" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/SweepRequest" } } }
      responses:
        "200":
          description: The trial after the request.
          content: { application/json: { schema: { $ref: "#/components/schemas/SweepAnswer" } } }
  /api/v1/sweeps/{id}/checkpoint:
    get:
      operationId: downloadCheckpointPart
      tags: [sweeps]
      summary: Download one part of a checkpoint that is a folder
      description: The `checkpoint` in the result of a step `sweep` has the trial, the hash and the number of parts.
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/RecordedRunId"
        - { name: trial, in: query, required: true, description: The number of the trial., schema: { type: integer, minimum: 0, maximum: 2147483647 } }
        - { name: hash, in: query, required: true, description: The hash of the folder., schema: { type: string, maxLength: 64 } }
        - { name: part, in: query, required: true, description: "The number of the part, from 0.", schema: { type: integer, minimum: 0, maximum: 2147483647 } }
      responses:
        "200":
          description: About 16 MiB at most. All parts together are a ZIP archive.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
  /api/v1/training:
    get:
      operationId: listTrainingRuns
      tags: [training]
      summary: List training runs with their newest metrics, the newest run first
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/ListedState"
        - $ref: "#/components/parameters/ListedWorkflow"
        - $ref: "#/components/parameters/ListedParent"
        - $ref: "#/components/parameters/ListedText"
        - $ref: "#/components/parameters/ListedLimit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of training runs.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunHeadlinePage" } } }
  /api/v1/training/{id}:
    get:
      operationId: getTrainingRun
      tags: [training]
      summary: Get the ranks, attempts and checkpoints of a training run
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/RecordedRunId" }]
      responses:
        "200":
          description: The training run.
          content: { application/json: { schema: { $ref: "#/components/schemas/Training" } } }
  /api/v1/training/{id}/curves:
    get:
      operationId: getTrainingCurves
      tags: [training]
      summary: Get the mean of each metric over the ranks, by step
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RecordedRunId"
        - $ref: "#/components/parameters/CurvePoints"
      responses:
        "200":
          description: One curve for each metric.
          content: { application/json: { schema: { $ref: "#/components/schemas/TrainingCurves" } } }
components:
  parameters:
    RecordedRunId:
      name: id
      in: path
      required: true
      description: The id of the run, such as `sweep.digits-1`.
      schema: { type: string, minLength: 1, maxLength: 200 }
    ListedState:
      name: state
      in: query
      schema: { type: array, items: { $ref: "runs.yaml#/components/schemas/RunState" } }
    ListedWorkflow:
      name: workflow
      in: query
      description: An id without its number, such as `sweep.digits`.
      schema: { type: string, maxLength: 200 }
    ListedParent:
      name: parent
      in: query
      description: Only the saved runs that the steps of this run have started.
      schema: { type: string, maxLength: 200 }
    ListedText:
      name: text
      in: query
      description: A part of the id or the failure, in any case.
      schema: { type: string, maxLength: 200 }
    ListedLimit:
      name: limit
      in: query
      description: The largest number of items on the page.
      schema: { type: integer, minimum: 1, maximum: 100, default: 50 }
    TrialStatusFilter:
      name: status
      in: query
      schema: { type: array, maxItems: 20, items: { $ref: "#/components/schemas/TrialStatus" } }
    TrialWhere:
      name: where
      in: query
      description: >-
        Conditions on the columns of the CSV file, such as `config.rate:0.01..0.1`, `value:0.9..` or
        `config.optimizer=adam`. A trial must meet one condition of each column that is named.
      schema:
        type: array
        maxItems: 100
        items:
          type: string
          maxLength: 700
          pattern: "^[^:=]+(=.*|:(-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?)?\\.\\.(-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?)?)$"
    TrialText:
      name: text
      in: query
      description: A part of a trial's id, cause, nodes or parameters, in any case.
      schema: { type: string, maxLength: 200 }
    CurvePoints:
      name: points
      in: query
      description: The most points of a curve. A longer one keeps its ends, and its extremes in each range of steps.
      schema: { type: integer, minimum: 4, maximum: 2000, default: 300 }
  schemas:
    SweepRequest:
      type: object
      required: [action]
      additionalProperties: false
      properties:
        action: { type: string, enum: [add, ask, suggest, report, tell, prune, fail] }
        config: { type: object, additionalProperties: {}, description: For `add`. }
        trial: { type: integer, minimum: 0, maximum: 2147483647, description: The number of a trial from `ask`. }
        name: { type: string, minLength: 1, maxLength: 500, description: The parameter for `suggest`. }
        domain: { type: object, additionalProperties: {}, description: "For `suggest`, with the keys of a domain in a workflow file." }
        metrics: { description: "For `report` and `tell`: the value of the objective, or an object with all metrics." }
        cause: { type: string, minLength: 1, maxLength: 2000, description: For `fail`. }
    SweepAnswer:
      type: object
      properties:
        trial:
          type: object
          description: Absent if `ask` has found no trial left.
          required: [number, id, config, ended]
          properties:
            number: { type: integer }
            id: { type: string }
            config: { type: object, additionalProperties: {} }
            ended: { type: boolean }
    NamedValues:
      type: object
      description: Numbers and texts by name. NaN and infinities are texts.
      additionalProperties: { type: [number, string] }
    Curve:
      type: object
      required: [name, steps, values]
      properties:
        name: { type: string }
        steps: { type: array, items: { type: integer, format: int64 } }
        values: { type: array, items: { type: number } }
    RunHeadline:
      type: object
      required: [run, metrics]
      properties:
        run: { $ref: "runs.yaml#/components/schemas/Run" }
        done: { type: integer, format: int64, description: "The trials that have ended, or the newest step." }
        size: { type: integer, format: int64, description: The number of trials or ranks. }
        metrics: { $ref: "#/components/schemas/NamedValues" }
    RunHeadlinePage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/RunHeadline" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    Sweep:
      type: object
      required:
        [id, name, saved, objective, direction, trials, endedTrials, counts, reports, waits, bestSoFar, parameters, metrics, curves, options]
      properties:
        id: { type: string }
        name: { type: string }
        saved: { type: boolean, description: Whether it was started with `resume()` or `detached()`. }
        parent: { type: string, description: The run whose step has started the sweep. }
        job: { type: string, description: "On a cluster, the job that has executed it last. Its task-log has the output." }
        earlierJobs: { type: array, items: { type: string }, description: "The last 20 jobs that have executed it before, the oldest first." }
        objective: { type: string, description: The name of the metric. }
        direction: { type: string, enum: [maximize, minimize] }
        trials: { type: integer }
        endedTrials: { type: integer }
        counts:
          type: object
          description: The number of trials by status.
          additionalProperties: { type: integer }
        reports: { type: integer, format: int64 }
        waits: { type: array, items: { type: string }, description: Sentences that say what trials wait for. }
        best: { $ref: "#/components/schemas/Trial" }
        bestSoFar: { $ref: "#/components/schemas/Curve" }
        firstFailure:
          type: object
          required: [trial, cause]
          properties:
            trial: { type: string }
            cause: { type: string }
            stack: { type: string }
        parameters: { type: array, items: { type: string } }
        metrics: { type: array, items: { type: string } }
        curves: { type: array, items: { type: string }, description: "The metrics that have curves, the objective first." }
        options: { $ref: "#/components/schemas/NamedValues" }
    TrialStatus:
      type: string
      enum: [WAITING, RUNNING, PAUSED, RETRYING, COMPLETED, STOPPED, DIVERGED, SILENT, FAILED, LOST, TIMED_OUT, CANCELLED]
    Trial:
      type: object
      required: [id, status, iterations, attempts, nodes, computedMillis, config, metrics]
      properties:
        id: { type: string }
        status: { $ref: "#/components/schemas/TrialStatus" }
        iterations: { type: integer }
        value: { type: number, description: The objective in the last report. }
        attempts: { type: integer }
        nodes: { type: array, items: { type: string }, description: The nodes of its last 8 tasks. }
        computedMillis: { type: integer, format: int64, description: "Its running time until its last change, without waits." }
        cause: { type: string }
        config: { $ref: "#/components/schemas/NamedValues" }
        metrics: { $ref: "#/components/schemas/NamedValues" }
        configJson: { type: string, description: "The exact configuration as JSON text, if `config` differs from it. It may have `NaN` and `Infinity`." }
        metricsJson: { type: string, description: "The exact last report as such a text, if `metrics` differs from it." }
        incomplete: { type: boolean, description: "True if one of these texts is missing, because it has a secret or more than 32,000 characters." }
    TrialPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Trial" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    TrialCurves:
      type: object
      required: [metric, total, curves]
      properties:
        metric: { type: string }
        total: { type: integer, description: The trials that match and have this metric. }
        curves:
          type: array
          items:
            type: object
            required: [status, curve]
            properties:
              status: { $ref: "#/components/schemas/TrialStatus" }
              curve: { $ref: "#/components/schemas/Curve" }
    TrialCoordinates:
      type: object
      required: [trials, failed, total, axes]
      properties:
        trials: { type: array, items: { type: string } }
        failed: { type: integer, description: "The number of failed trials at the end of `trials`. They have null on the axis `value`." }
        total: { type: integer, description: The number of trials before the selection. }
        axes: { type: array, items: { $ref: "#/components/schemas/TrialAxis" } }
    TrialAxis:
      type: object
      required: [column, name, log, values]
      properties:
        column: { type: string, description: The name for `where`. }
        name: { type: string }
        log: { type: boolean, description: Whether its domain is logarithmic. }
        categories: { type: array, items: { type: string }, description: "If present, the values are indexes into this list." }
        values: { type: array, items: { type: [number, "null"] } }
    ParameterImportance:
      type: object
      required: [trials, leastTrials, parameters]
      properties:
        trials: { type: integer, description: The ended trials that the estimate uses. }
        leastTrials: { type: integer, description: With fewer trials there is no estimate. }
        parameters:
          type: array
          items:
            type: object
            required: [parameter, share]
            properties:
              parameter: { type: string }
              share: { type: number, minimum: 0, maximum: 1 }
    Training:
      type: object
      required: [id, name, saved, size, step, ranks, attempts, checkpoints, options]
      properties:
        id: { type: string }
        name: { type: string }
        saved: { type: boolean, description: Whether it was started with `resume()` or `detached()`. }
        parent: { type: string, description: The run whose step has started this one. }
        job: { type: string, description: "On a cluster, the job that has executed it last. Its task-log has the output." }
        size: { type: integer, description: The number of ranks in the last attempt that has started its loops. }
        step: { type: integer, format: int64, description: The newest step; 0 before the first report. }
        reportedAt: { type: string, format: date-time }
        waitsFor: { type: string, description: "What the run waits for, while its loops do not run." }
        ranks:
          type: array
          description: The first 256 ranks of the last attempt that has started its loops.
          items: { $ref: "#/components/schemas/TrainingRank" }
        attempts:
          type: array
          description: The first attempt and the last 49, in their order.
          items: { $ref: "#/components/schemas/TrainingAttempt" }
        checkpoints:
          type: array
          description: The last 50 commits, the newest first. Older checkpoints may have been deleted since.
          items: { $ref: "#/components/schemas/TrainingCheckpoint" }
        options: { $ref: "#/components/schemas/NamedValues" }
    TrainingRank:
      type: object
      required: [rank, node, metrics]
      properties:
        rank: { type: integer }
        node: { type: string }
        metrics: { $ref: "#/components/schemas/NamedValues" }
        time:
          type: object
          description: From the start of its loop until its newest report.
          required: [computeMillis, collectiveMillis, checkpointMillis, reportMillis]
          properties:
            computeMillis: { type: number, description: In the user's own code. }
            collectiveMillis: { type: number, description: "In collective calls, also while it waits for slower ranks." }
            checkpointMillis: { type: number, description: "Reading, encoding and committing checkpoints." }
            reportMillis: { type: number, description: The rest of its time in reports. }
    TrainingAttempt:
      type: object
      required: [state, beganAt, nodes]
      properties:
        state:
          type: string
          enum: [starting, running, succeeded, failed, stopped, resized]
          description: An attempt is `stopped` by a cancel or by the end of its program. It is `resized` if an elastic group has ended it at a checkpoint.
        beganAt: { type: string, format: date-time }
        endedAt: { type: string, format: date-time, description: "Its failure, or else its last report." }
        fromStep: { type: integer, format: int64 }
        toStep: { type: integer, format: int64 }
        size: { type: integer, description: The number of its ranks. }
        nodes: { type: array, items: { type: string } }
        resizeReason: { type: string, description: Why it was resized. }
        cause: { type: string }
        stack: { type: string }
    TrainingCheckpoint:
      type: object
      required: [step, at, sizeBytes, commitMillis]
      properties:
        step: { type: integer, format: int64 }
        at: { type: string, format: date-time }
        sizeBytes: { type: integer, format: int64 }
        commitMillis: { type: number }
        problem: { type: string, description: Why it could not be written to its folder. }
    TrainingCurves:
      type: object
      required: [curves]
      properties:
        curves: { type: array, items: { $ref: "#/components/schemas/Curve" } }
