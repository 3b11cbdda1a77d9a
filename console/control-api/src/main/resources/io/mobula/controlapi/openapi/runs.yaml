openapi: 3.1.0
info:
  title: Runs
  version: "1"
tags:
  - name: runs
    description: Runs of workflows, and saved sweeps and training runs.
  - name: workflows
    description: Workflows that a program has registered, so that anybody can start them.
paths:
  /api/v1/runs:
    get:
      operationId: listRuns
      tags: [runs]
      summary: List runs, the newest first
      x-role: viewer
      parameters:
        - $ref: "workflows.yaml#/components/parameters/Label"
        - name: state
          in: query
          description: Only runs in one of these states.
          schema: { type: array, items: { $ref: "#/components/schemas/RunState" } }
        - name: kind
          in: query
          schema: { $ref: "#/components/schemas/RunKind" }
        - name: workflow
          in: query
          description: The whole name of a workflow, such as `nightly` or `sweep.digits`.
          schema: { type: string, maxLength: 200 }
        - name: parent
          in: query
          description: Only the sweeps and training runs that the steps of this run have started.
          schema: { type: string, maxLength: 200 }
        - name: text
          in: query
          description: A part of the id, the key or the failure, in any case.
          schema: { type: string, maxLength: 200 }
        - name: from
          in: query
          description: Only runs of this day or a later one. A run counts by its `date`, in the zone of that date, or else by its start.
          schema: { type: string, format: date }
        - name: to
          in: query
          description: Only runs of this day or an earlier one.
          schema: { type: string, format: date }
        - name: zone
          in: query
          description: The time zone in which `from` and `to` are compared with the start of a run that has no `date`.
          schema: { type: string, maxLength: 100, default: UTC }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of runs.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunPage" } } }
  /api/v1/run-counts:
    get:
      operationId: countRuns
      tags: [runs]
      summary: Count runs by state and by workflow
      x-role: viewer
      parameters:
        - name: kind
          in: query
          schema: { $ref: "#/components/schemas/RunKind" }
      responses:
        "200":
          description: The counts.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunCounts" } } }
  /api/v1/run-events:
    get:
      operationId: listRunEvents
      tags: [runs]
      summary: Follow the feed of run events
      description: >-
        Has every end and deletion of a run, also if the run was retried or deleted before the request.
        Of other changes that follow each other, it may have only the last.
      x-role: viewer
      parameters:
        - name: after
          in: query
          description: The `next` of the previous answer, or 0 for all events. Without it, the answer has only the present `next`.
          schema: { type: integer, format: int64, minimum: 0, maximum: 9007199254740991 }
        - name: workflow
          in: query
          description: Only the runs of the workflow with this whole name.
          schema: { type: string, maxLength: 200 }
        - name: waitMillis
          in: query
          description: How long to wait if there is no event.
          schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }
      responses:
        "200":
          description: The next events, the oldest first.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunEvents" } } }
  /api/v1/run-changes:
    get:
      operationId: listRunChanges
      tags: [runs]
      summary: Wait until an answer about runs, sweeps or training runs is outdated
      description: >-
        Follows the feed of run events, and the logs of steps, trials and training steps. It says only which runs have changed,
        so that a view can load them again. A busy run changes all the time, so a client should pause after each answer
        that has changes.
      x-role: viewer
      parameters:
        - name: after
          in: query
          description: The `next` of the previous answer. Without it, the answer comes at once and has `all`.
          schema: { type: string, pattern: "^[0-9]{1,18}-[0-9a-f]{1,16}$" }
        - name: waitMillis
          in: query
          description: How long to wait if nothing has changed.
          schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }
      responses:
        "200":
          description: The changes since the previous answer.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunChanges" } } }
  /api/v1/runs/{id}:
    get:
      operationId: getRun
      tags: [runs]
      summary: Get a run
      description: Reads none of the run's steps, so it is fast for runs of any size.
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200":
          description: The run.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunDetails" } } }
    delete:
      operationId: deleteRun
      tags: [runs]
      summary: Delete an ended run with its results and its children
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "204": { description: The run is deleted. }
  /api/v1/runs/{id}/progress:
    get:
      operationId: getRunProgress
      tags: [runs]
      summary: Count the steps by name and state, and say what waits and what failed first
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/Fold"
      responses:
        "200":
          description: The progress.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunProgress" } } }
  /api/v1/runs/{id}/steps:
    get:
      operationId: listSteps
      tags: [runs]
      summary: List the steps that have begun, in that order
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: state
          in: query
          description: Only steps in one of these states.
          schema: { type: array, items: { $ref: "#/components/schemas/StepState" } }
        - $ref: "#/components/parameters/StepName"
        - name: text
          in: query
          description: A part of the path or of the note, in any case.
          schema: { type: string, maxLength: 200 }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
        - $ref: "#/components/parameters/Fold"
      responses:
        "200":
          description: One page of steps.
          content: { application/json: { schema: { $ref: "#/components/schemas/StepPage" } } }
  /api/v1/runs/{id}/step:
    get:
      operationId: getStep
      tags: [runs]
      summary: Get a step with its attempts and the steps whose results it can read
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: path
          in: query
          required: true
          description: The path of the step, such as `fit[2]/train`.
          schema: { type: string, minLength: 1, maxLength: 4000 }
        - $ref: "#/components/parameters/Fold"
      responses:
        "200":
          description: The step.
          content: { application/json: { schema: { $ref: "#/components/schemas/StepDetails" } } }
  /api/v1/runs/{id}/timeline:
    get:
      operationId: getRunTimeline
      tags: [runs]
      summary: Get the times at which steps were queued, ran and waited
      description: >-
        Without `name`, a name with more than 12 steps is folded into one row, which counts its steps over time.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: retry
          in: query
          description: 0 for the first execution of the run, 1 for its first retry. The default is the latest.
          schema: { type: integer, minimum: 0, maximum: 1000000 }
        - $ref: "#/components/parameters/StepName"
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
        - $ref: "#/components/parameters/Fold"
      responses:
        "200":
          description: One page of rows.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunTimeline" } } }
  /api/v1/runs/{id}/graph:
    get:
      operationId: getRunGraph
      tags: [runs]
      summary: Get the graph, laid out from top to bottom
      description: >-
        A step within a map or a loop appears once. Plain code has no graph, so its steps form a chain in the order in
        which they began.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: mostNodes
          in: query
          description: A larger graph is answered with its `nodeCount` alone.
          schema: { type: integer, minimum: 1, maximum: 5000, default: 500 }
        - $ref: "#/components/parameters/Fold"
      responses:
        "200":
          description: The graph.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunGraph" } } }
  /api/v1/runs/{id}/value:
    get:
      operationId: previewRunValue
      tags: [runs]
      summary: Preview the input or the result of a run, or the result of a step
      description: The preview has at most 100 items of each collection, 2,000 items in all and 10,000 characters of each text.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/ValueOf"
        - $ref: "#/components/parameters/ValueStep"
      responses:
        "200":
          description: The preview.
          content: { application/json: { schema: { $ref: "#/components/schemas/ValuePreview" } } }
  /api/v1/runs/{id}/value/download:
    get:
      operationId: downloadRunValue
      tags: [runs]
      summary: Download a whole value
      description: A text or a byte array is sent as it is, any other value as JSON. Binary output and pickles in it are objects with the field `base64`. The limit is 32 MiB and 1,000,000 items.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/ValueOf"
        - $ref: "#/components/parameters/ValueStep"
      responses:
        "200":
          description: The value as a file.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
  /api/v1/runs/{id}/value/exact:
    get:
      operationId: readExactRunValue
      tags: [runs]
      summary: Read the result of a run or of a step unchanged, for a program
      description: >-
        The answer is one line of JSON, which may have `NaN` and `Infinity`, followed by blobs of any size. An object
        whose only key is U+0000 stands for a value that JSON lacks: `["bytes", offset, size]` or
        `["pickle", offset, size, type]`, with the offset from the end of the line, or `["dict", pairs]`. Nothing is cut
        or masked. A result that contains a secret needs the role runner. One that is not data is refused with 409.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/ValueStep"
      responses:
        "200":
          description: The result.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
  /api/v1/runs/{id}/logs:
    get:
      operationId: getRunLogs
      tags: [runs]
      summary: Read the output and the exceptions of steps
      description: When a sweep or a training run has ended, the last answer also has entries for its trials or attempts.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: step
          in: query
          description: A path, or a name without the numbers of items. The steps within it are included.
          schema: { type: string, maxLength: 4000 }
        - name: offset
          in: query
          description: The `nextOffset` of the previous answer.
          schema: { type: integer, format: int64, minimum: 0, maximum: 2147483647, default: 0 }
        - name: waitMillis
          in: query
          description: How long to wait if there is nothing new and the run has not ended.
          schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }
      responses:
        "200":
          description: The next entries.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunLog" } } }
  /api/v1/runs/{id}/artifacts:
    get:
      operationId: listRunArtifacts
      tags: [runs]
      summary: List the artifacts that the steps have saved
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of artifacts.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunArtifactPage" } } }
  /api/v1/runs/{id}/artifacts/download:
    get:
      operationId: downloadRunArtifact
      tags: [runs]
      summary: Download an artifact that the run keeps, such as an executed notebook
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/ArtifactName"
        - $ref: "#/components/parameters/ArtifactStep"
      responses:
        "200":
          description: The file, with its secrets masked.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
  /api/v1/runs/{id}/assets:
    get:
      operationId: listRunAssets
      tags: [runs]
      summary: List the assets that the steps have read and made
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of the list, in the order of the run.
          content: { application/json: { schema: { $ref: "assets.yaml#/components/schemas/RunAssetPage" } } }
  /api/v1/runs/{id}/lineage:
    get:
      operationId: getArtifactLineage
      tags: [runs]
      summary: List an artifact and all that it was made from, the nearest first
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/RunId"
        - $ref: "#/components/parameters/ArtifactName"
        - $ref: "#/components/parameters/ArtifactStep"
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of artifacts.
          content: { application/json: { schema: { $ref: "#/components/schemas/RunArtifactPage" } } }
  /api/v1/runs/{id}/export:
    get:
      operationId: exportRun
      tags: [runs]
      summary: Download the records of a run, for a replay in a test
      description: The file contains the values that the workflow captures, so it needs the role `runner`.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200":
          description: The file that `mobula runs export` writes.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
  /api/v1/runs/{id}/signal:
    post:
      operationId: signalRun
      tags: [runs]
      summary: Send a signal
      description: If the payload is not of the signal's type, the answer is 400 with the name of the field.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/SignalRequest" } } }
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/pause:
    post:
      operationId: pauseRun
      tags: [runs]
      summary: Start no more tasks
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/resume:
    post:
      operationId: resumeRun
      tags: [runs]
      summary: Continue a paused run
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/cancel:
    post:
      operationId: cancelRun
      tags: [runs]
      summary: Interrupt the tasks, then undo and clean up
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/kill:
    post:
      operationId: killRun
      tags: [runs]
      summary: Interrupt the tasks, and run nothing more
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/retry:
    post:
      operationId: retryRun
      tags: [runs]
      summary: Continue an ended run
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: from
          in: query
          description: Also runs this step again, with all steps within it and after it.
          schema: { type: string, minLength: 1, maxLength: 4000 }
        - name: latest
          in: query
          description: Continues with the code that is registered now, in place of the run's own.
          schema: { type: boolean, default: false }
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/replay:
    post:
      operationId: replayRun
      tags: [runs]
      summary: Start a new run from a step of an ended one, which does not change
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ReplayRequest" } } }
      responses:
        "201":
          description: The new run is on disk.
          content: { application/json: { schema: { $ref: "#/components/schemas/Run" } } }
  /api/v1/runs/{id}/mark:
    post:
      operationId: markStep
      tags: [runs]
      summary: Mark a step of a failed or cancelled run as done or skipped, and continue the run
      description: The step has no result. After a mark as done, the steps that read its result fail.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/RunId" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/MarkRequest" } } }
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/runs/{id}/retry-now:
    post:
      operationId: retryStepNow
      tags: [runs]
      summary: End the pause before the next attempt of a step
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/RunId"
        - name: step
          in: query
          required: true
          description: A path, or a name for all steps of that name. The steps within it are included.
          schema: { type: string, minLength: 1, maxLength: 4000 }
      responses:
        "200": { $ref: "#/components/responses/RunRequestStored" }
  /api/v1/workflows:
    get:
      operationId: listWorkflows
      tags: [workflows]
      summary: List the registered workflows by name
      x-role: viewer
      parameters:
        - $ref: "workflows.yaml#/components/parameters/Label"
        - name: owner
          in: query
          schema: { type: string, maxLength: 200 }
        - name: text
          in: query
          description: A part of the name or the description, in any case.
          schema: { type: string, maxLength: 200 }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of workflows.
          content: { application/json: { schema: { $ref: "#/components/schemas/RegisteredWorkflowPage" } } }
  /api/v1/workflows/{name}:
    get:
      operationId: getWorkflow
      tags: [workflows]
      summary: Get a registered workflow
      x-role: viewer
      parameters: [{ $ref: "#/components/parameters/WorkflowName" }]
      responses:
        "200":
          description: The workflow.
          content: { application/json: { schema: { $ref: "#/components/schemas/RegisteredWorkflow" } } }
    delete:
      operationId: unregisterWorkflow
      tags: [workflows]
      summary: Remove the registration of a workflow
      description: Its versions are deleted. Its runs and triggers stay.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/WorkflowName" }]
      responses:
        "204": { description: The registration is removed. }
  /api/v1/workflows/{name}/runs:
    post:
      operationId: startRun
      tags: [workflows]
      summary: Start a registered workflow
      description: >-
        If the input does not fit, the answer is 400 with the name of the field. No run is made, and the key stays free.
      x-role: runner
      parameters: [{ $ref: "#/components/parameters/WorkflowName" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/StartRequest" } } }
      responses:
        "200":
          description: A run with this key exists already.
          content: { application/json: { schema: { $ref: "#/components/schemas/Run" } } }
        "201":
          description: The run is on disk.
          content: { application/json: { schema: { $ref: "#/components/schemas/Run" } } }
components:
  parameters:
    ArtifactName:
      name: name
      in: query
      required: true
      description: The name of the artifact.
      schema: { type: string, minLength: 1, maxLength: 1000 }
    ArtifactStep:
      name: step
      in: query
      description: The step that saved it. The default is the last one that saved an artifact of this name.
      schema: { type: string, maxLength: 4000 }
    Fold:
      name: fold
      in: query
      description: >-
        Gives the steps as the workflow's author has written them. All rounds of a `wait-for` or a `start` are then one step
        of the kind `sleep`. An expired time limit, such as `load!timeout`, is the failure of its step.
      schema: { type: boolean, default: false }
    RunId:
      name: id
      in: path
      required: true
      description: The id of a run, such as `nightly-17`.
      schema: { type: string, minLength: 1, maxLength: 200 }
    WorkflowName:
      name: name
      in: path
      required: true
      schema: { type: string, minLength: 1, maxLength: 200 }
    StepName:
      name: name
      in: query
      description: Only steps at or within this name. A name is a path without numbers, such as `fit/train`.
      schema: { type: string, maxLength: 4000 }
    ValueOf:
      name: of
      in: query
      schema: { type: string, enum: [input, result], default: result }
    ValueStep:
      name: step
      in: query
      description: The path of the step whose result is wanted. Without it, the value is that of the run.
      schema: { type: string, minLength: 1, maxLength: 4000 }
  responses:
    RunRequestStored:
      description: The request is on disk. The run applies it a moment later.
      content:
        application/json:
          schema:
            type: object
            required: [message]
            properties:
              message: { type: string, description: A sentence that says what happens next. }
  schemas:
    RunKind:
      type: string
      description: The filter `sweep` also finds the runs of workflow files whose only step is a sweep.
      enum: [workflow, sweep, training]
    RunState:
      type: string
      enum: [running, paused, cancelling, succeeded, failed, cancelled]
    Run:
      type: object
      required: [id, kind, workflow, state, startedAt, since, durationMillis]
      properties:
        id: { type: string }
        kind: { $ref: "#/components/schemas/RunKind" }
        workflow: { type: string, description: "For example `nightly`, `sweep.digits` or `train.digits`." }
        version: { type: integer, description: The version of the workflow that the run has now. Absent if its code was not registered. }
        key: { type: string }
        date: { type: string, format: date-time, description: "The time for which a schedule or a backfill has started the run, with the offset of its zone." }
        startedBy:
          type: object
          description: The trigger, the backfill or the other run that has started the run. A replay has that of its original.
          required: [kind, name]
          properties:
            kind: { type: string, enum: [trigger, backfill, run] }
            name: { type: string }
        error: { type: string, description: "For a failed run, the step and the last line of its error." }
        parent: { type: string, description: The run whose step has started this sweep or training run. }
        state: { $ref: "#/components/schemas/RunState" }
        startedAt: { type: string, format: date-time }
        since: { type: string, format: date-time, description: When the run entered its state. }
        durationMillis: { type: integer, format: int64, description: From the start until the end or now. }
        note: { type: string, description: Why the run has failed or does not move. }
    RunPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Run" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    RunCounts:
      type: object
      required: [total, states, workflows]
      properties:
        total: { type: integer }
        states:
          type: object
          description: The number of runs in each state. States without runs are left out.
          additionalProperties: { type: integer }
        workflows:
          type: array
          description: The 1,000 workflows with the newest runs.
          items:
            type: object
            required: [name, runs]
            properties:
              name: { type: string }
              runs: { type: integer }
    RunEvents:
      type: object
      required: [events, next, more, gap]
      properties:
        events:
          type: array
          items:
            type: object
            required: [run, workflow, state, since, deleted]
            properties:
              run: { type: string, description: The id of the run. }
              workflow: { type: string }
              state: { $ref: "#/components/schemas/RunState" }
              since: { type: string, format: date-time, description: When the run entered its state. }
              deleted: { type: boolean, description: "Whether the event is the run's deletion. The state is then its last one." }
        next: { type: integer, format: int64 }
        more: { type: boolean, description: Whether further events can be read at once. }
        gap: { type: boolean, description: "Whether `after` is older than the feed. Old ends of runs that were retried or deleted since are then missing." }
    RunChanges:
      type: object
      required: [all, runs, progress, next]
      properties:
        all:
          type: boolean
          description: >-
            Whether any answer may be outdated; the lists are then empty. It is set for more than 1,000 changes, for a change of
            the registered workflows, and when runs have stopped without an event, for example with their embedded program.
        runs:
          type: array
          description: The runs that have started, changed their state or were deleted.
          items:
            type: object
            required: [id, kind, workflow]
            properties:
              id: { type: string }
              kind: { $ref: "#/components/schemas/RunKind" }
              workflow: { type: string }
              parent: { type: string }
        progress:
          type: array
          description: The ids of the runs with news of steps, output, trials or metrics.
          items: { type: string }
        next: { type: string }
    RunDetails:
      type: object
      required: [run, retries, actions]
      properties:
        run: { $ref: "#/components/schemas/Run" }
        hasSweep: { type: boolean, description: "Whether `/api/v1/sweeps/{id}` has its trials. That is also so for a workflow file whose only step is a sweep." }
        retries: { type: integer, description: How often the run was continued after an end. }
        scheduledFor: { type: string, format: date-time, description: The time that the run stands for. }
        definedIn: { type: string, description: The file or class that defines the workflow. }
        build: { type: string, description: "On a cluster, a hash of the jars that the run executes, a dot, and a hash of its definition or file." }
        registeredBuild: { type: string, description: The build with which the workflow is registered now. }
        failure: { $ref: "#/components/schemas/RunFailure" }
        actions:
          type: array
          description: The requests that the state of the run allows. With retryLatest, newer code is registered.
          items: { type: string, enum: [signal, pause, resume, cancel, kill, retry, retryFrom, retryLatest, delete] }
        replayOf:
          type: object
          description: The run and the step from which this run was replayed.
          required: [run, from, copiedExecutions, exists]
          properties:
            run: { type: string }
            from: { type: string }
            copiedExecutions: { type: integer, description: "The executions of that run, with its retries. In timelines and attempts, `retry` counts on from this number." }
            exists: { type: boolean, description: False once that run is deleted. }
        marks:
          type: array
          description: "All marks of steps, the oldest first. A retry may have taken some back."
          items:
            type: object
            required: [steps, as, reason, time]
            properties:
              steps: { type: array, items: { type: string } }
              as: { type: string, enum: [done, skipped] }
              reason: { type: string }
              time: { type: string, format: date-time }
    ReplayRequest:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: { type: string, minLength: 1, maxLength: 4000, description: The path of the first step that runs again. }
        latest: { type: boolean, description: Uses the code that is registered now. }
    MarkRequest:
      type: object
      additionalProperties: false
      required: [step, as, reason]
      properties:
        step: { type: string, minLength: 1, maxLength: 4000, description: "A path, or a name for all failed steps of that name." }
        as: { type: string, enum: [done, skipped] }
        reason: { type: string, minLength: 1, maxLength: 200, description: One line for the run's history and the audit log. }
    RunFailure:
      type: object
      required: [reason, message, lastLine]
      properties:
        step: { type: string, description: Absent if the code between the steps has failed. }
        reason: { type: string, enum: [threw, timedOut, lost, unknown, cancelled, codeChanged] }
        message: { type: string }
        plainMessage: { type: string, description: "The message without the class of the exception, if Mobula's own code has reported the failure, such as an exit code." }
        lastLine: { type: string, description: The last line of the message that is not indented. }
        stack: { type: string }
    StepState:
      type: string
      enum: [queued, running, waiting, retrying, succeeded, cached, skipped, failed, cancelled]
    Step:
      type: object
      required: [path, name, kind, state, attempts, startedAt, since, durationMillis]
      properties:
        path: { type: string }
        name: { type: string, description: "The path without the numbers of items, uses and attempts." }
        kind: { type: string, enum: [task, undo, sleep, signal, limit, pool, skipped] }
        fileKind: { $ref: "#/components/schemas/FileKind" }
        state: { $ref: "#/components/schemas/StepState" }
        answer: { type: string, enum: [approved, rejected], description: For a step that has taken the signal true or false. }
        mark: { $ref: "#/components/schemas/StepMark" }
        attempts: { type: integer }
        attemptLimit: { type: integer, description: "The most attempts that its retry rule allows, once one has failed." }
        startedAt: { type: string, format: date-time }
        since: { type: string, format: date-time, description: When the step entered its state. }
        durationMillis: { type: integer, format: int64, description: From the first attempt until the end or now. }
        node: { type: string, description: Recorded for a body that runs longer than about 300 ms. }
        note: { type: string, description: "Where the step runs, what it waits for, or why it has no result." }
        error: { type: string, description: "For a failed step, the last line of its error." }
        dueAt: { type: string, format: date-time, description: "The end of a sleep, or the time of the next attempt or check." }
        resultBytes: { type: integer, format: int64, description: The encoded size of the result. }
    FileKind:
      type: string
      description: >-
        The key that says what a step of a workflow file does, such as `sql` or `wait-for`. Absent for other steps, and if the
        stored workflow does not name it.
    StepMark:
      type: string
      description: Present if a person has ended the step without running it. Its state is then `succeeded` or `skipped`.
      enum: [done, skipped]
    MarkCounts:
      type: object
      description: The number of succeeded steps that are marked as done, and of skipped ones that are marked. Absent if there is none.
      properties:
        done: { type: integer }
        skipped: { type: integer }
    RunPoll:
      type: object
      description: The checks of a `wait-for` or a `start`. Present only with `fold`.
      required: [checks]
      properties:
        workflow: { type: string, description: The workflow of the other run. Absent if an expression names it. }
        checks: { type: integer, format: int64, description: The number of checks so far. }
        lastOutput: { type: string, description: "The line that the last check has printed, for people." }
    StepPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Step" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    StepDetails:
      type: object
      required: [step, attempts, inputs, inputCount]
      properties:
        step: { $ref: "#/components/schemas/Step" }
        attempts:
          type: array
          description: The latest 100 attempts, the oldest first, also those before a retry of the run. The latest 20 have their failures.
          items: { $ref: "#/components/schemas/StepAttempt" }
        inputs:
          type: array
          description: In a graph, the first 20 steps that this one depends on. The journal does not keep captured values.
          items: { $ref: "#/components/schemas/Step" }
        inputCount: { type: integer }
        poll: { $ref: "#/components/schemas/RunPoll" }
    StepAttempt:
      type: object
      required: [number, retry, queuedAt]
      properties:
        number: { type: integer }
        retry: { type: integer, description: The retry of the run to which the attempt belongs; 0 before any. }
        version: { type: integer, description: The version of the workflow with which the attempt began. }
        queuedAt: { type: string, format: date-time }
        runningAt: { type: string, format: date-time }
        endedAt: { type: string, format: date-time }
        node: { type: string }
        codeHash: { type: string, description: A hash of the code that the body reaches. }
        usage:
          type: object
          description: Recorded at the end of a body that has run longer than about 300 ms.
          required: [reserved, cpuMillis, allocatedBytes]
          properties:
            reserved: { type: object, additionalProperties: { type: number } }
            cpuMillis: { type: integer, format: int64, description: The CPU time of the body's own thread. }
            allocatedBytes: { type: integer, format: int64, description: "The heap that this thread has allocated, including garbage." }
        failure: { $ref: "#/components/schemas/RunFailure" }
    StepCounts:
      type: object
      description: The number of steps in each state. States without steps are left out.
      additionalProperties: { type: integer }
    AnswerCounts:
      type: object
      description: The number of succeeded steps that have taken the signal true or false. Absent if there is none.
      properties:
        approved: { type: integer }
        rejected: { type: integer }
    RunProgress:
      type: object
      required: [steps, states, names, nameCount, waits, provisional]
      properties:
        steps: { type: integer, description: The number of steps that have begun. }
        states: { $ref: "#/components/schemas/StepCounts" }
        names:
          type: array
          description: The first 1,000 names, in the order in which they began.
          items: { $ref: "#/components/schemas/StepNameProgress" }
        nameCount: { type: integer }
        waits:
          type: array
          description: What steps wait for, the longest wait first. At most 100.
          items: { $ref: "#/components/schemas/RunWait" }
        firstFailure:
          description: The step that failed first and has no further attempt.
          $ref: "#/components/schemas/RunFailure"
        provisional: { type: boolean, description: "Whether a step was queued within the last second. It joins `waits` after that time, without a change of the run." }
    StepNameProgress:
      type: object
      required: [name, states, expected]
      properties:
        name: { type: string }
        states: { $ref: "#/components/schemas/StepCounts" }
        answers: { $ref: "#/components/schemas/AnswerCounts" }
        marks: { $ref: "#/components/schemas/MarkCounts" }
        expected: { type: integer, description: "The number of items of the map around it, or else of the steps so far." }
        meanMillis: { type: integer, format: int64, description: "The mean time of its succeeded steps, waits included." }
        remainingMillis: { type: integer, format: int64, description: An estimate from the rate at which its steps have ended. }
    RunWait:
      type: object
      required: [for, name, step, steps, since]
      properties:
        for: { type: string, enum: [resources, signal, timer, pool, retry, run], description: "`run` occurs only with `fold`." }
        detail: { type: string, description: "The name of the signal or the pool, or the error before a retry." }
        name: { type: string }
        step: { type: string, description: The path of the step that has waited longest. }
        steps: { type: integer, description: The number of steps of this name that wait in this way. }
        since: { type: string, format: date-time }
        dueAt: { type: string, format: date-time }
        loop: { type: string, description: "For a timer between two rounds, the path of their loop." }
        poll: { $ref: "#/components/schemas/RunPoll" }
        question: { type: string, description: The question that this step asks the sender of its signal. }
        form: { $ref: "pipelines.yaml#/components/schemas/FormField" }
        attempts: { type: integer, description: The attempts of that step so far. }
        attemptLimit: { type: integer, description: The most attempts that its retry rule allows. }
    RunTimeline:
      type: object
      description: "`fromMillis` and `toMillis` are positions on an axis. Until the first break they are the time since `startedAt`."
      required: [retry, startedAt, lengthMillis, breaks, items, total]
      properties:
        retry: { type: integer }
        startedAt: { type: string, format: date-time }
        lengthMillis: { type: integer, format: int64, description: The length of the axis. }
        breaks:
          type: array
          description: Long periods without any task, which are shortened on the axis.
          items:
            type: object
            required: [fromMillis, toMillis, durationMillis]
            properties:
              fromMillis: { type: integer, format: int64 }
              toMillis: { type: integer, format: int64 }
              durationMillis: { type: integer, format: int64 }
        ongoing:
          type: string
          description: Present if the axis ends at the present time. With `waits`, no task is queued or running.
          enum: [tasks, waits]
        items: { type: array, items: { $ref: "#/components/schemas/TimelineRow" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    TimelineRow:
      type: object
      description: One step with its `spans`, or all steps of a name with their `load`.
      required: [title, steps]
      properties:
        title: { type: string, description: "The path of the step, or the name of the folded steps." }
        steps: { type: integer }
        mark: { $ref: "#/components/schemas/StepMark" }
        spans:
          type: array
          items:
            type: object
            required: [phase, fromMillis, toMillis, durationMillis, failed, open]
            properties:
              phase:
                type: string
                description: "`brief` is an attempt whose body ended before its start was recorded; it includes the time in the queue."
                enum: [queued, running, brief, waiting]
              fromMillis: { type: integer, format: int64 }
              toMillis: { type: integer, format: int64 }
              durationMillis: { type: integer, format: int64 }
              failed: { type: boolean, description: Whether the attempt failed at the end of this span. }
              open: { type: boolean, description: Whether the span is still growing. }
        load:
          type: object
          description: For each of 120 equal parts of the axis, the mean number of steps in a phase and the number of failed attempts.
          required: [queued, running, brief, waiting, failed, open]
          properties:
            queued: { type: array, items: { type: number } }
            running: { type: array, items: { type: number } }
            brief: { type: array, items: { type: number } }
            waiting: { type: array, items: { type: number } }
            failed: { type: array, items: { type: integer } }
            open: { type: object, additionalProperties: { type: integer }, description: "For each phase, the number of steps that are in it now." }
    RunGraph:
      type: object
      required: [nodeCount, plainCode, width, height, nodes, edges]
      properties:
        nodeCount: { type: integer }
        plainCode: { type: boolean }
        width: { type: integer }
        height: { type: integer }
        nodes:
          type: array
          description: A node that contains others comes before them. Lengths are in pixels.
          items:
            type: object
            required: [name, title, kind, after, states, frame, x, y, width, height]
            properties:
              name: { type: string }
              title: { type: string }
              kind: { type: string, enum: [task, sleep, signal, map, branch, loop, block, workflow] }
              fileKind: { $ref: "#/components/schemas/FileKind" }
              after: { type: array, items: { type: string } }
              states: { $ref: "#/components/schemas/StepCounts" }
              frame: { type: boolean, description: Whether the node contains others. }
              x: { type: integer }
              y: { type: integer }
              width: { type: integer }
              height: { type: integer }
        edges: { type: array, items: { $ref: "#/components/schemas/GraphEdge" } }
    GraphEdge:
      type: object
      required: [path, arrow]
      properties:
        path: { type: string, description: The data of an SVG path. }
        arrow: { type: boolean, description: Whether the path ends at a node. }
    ValuePreview:
      type: object
      required: [type, sizeBytes, complete, json]
      properties:
        type: { type: string, description: The name of the value's class. }
        sizeBytes: { type: integer, format: int64, description: The encoded size. }
        complete: { type: boolean, description: Whether `json` shows all of the value. }
        json:
          type: string
          description: The value as JSON text, so that large numbers keep their digits. A part that is left out is a text that begins with `…`.
    RunLog:
      type: object
      required: [entries, nextOffset, more, ended]
      properties:
        entries:
          type: array
          items:
            type: object
            required: [step, kind, text]
            properties:
              step: { type: string, description: Empty for a failure of the code between the steps. }
              kind: { type: string, enum: [output, failure, notice] }
              time: { type: string, format: date-time, description: When the run recorded the entry. }
              text: { type: string }
        nextOffset: { type: integer, format: int64 }
        more: { type: boolean, description: Whether more entries can be read at once. }
        ended: { type: boolean, description: "Whether the run has ended, and all entries are read." }
    RunArtifact:
      type: object
      required: [name, sha256, sizeBytes, location, cached, inputs]
      properties:
        name: { type: string }
        sha256: { type: string }
        sizeBytes: { type: integer, format: int64 }
        location: { type: string }
        run: { type: string }
        step: { type: string }
        cached: { type: boolean }
        downloadable: { type: boolean, description: Whether the run itself keeps the contents. }
        inputs:
          type: array
          description: The names of the first 100 artifacts that the step has read.
          items: { type: string }
    RunArtifactPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/RunArtifact" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    SignalRequest:
      type: object
      required: [name, payload]
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 200 }
        payload: { description: Any JSON value. The run converts it to the type of the signal. }
        step: { type: string, minLength: 1, maxLength: 4000, description: "A path. Unless this step waits for a signal, the answer is 409 and nothing is sent." }
        id: { type: string, minLength: 1, maxLength: 200, description: A signal with the name and id of an earlier one is ignored. }
    StartRequest:
      type: object
      additionalProperties: false
      properties:
        input: { description: Any JSON value. Leave it out if the workflow has no input. }
        key: { type: string, minLength: 1, maxLength: 200, description: A second start with this key returns the first run. }
    RegisteredWorkflow:
      type: object
      required: [name, inputType, exampleInput, registeredAt, startable, labels, owners]
      properties:
        name: { type: string }
        inputType: { type: string }
        exampleInput: { type: string, description: JSON text with the fields of the input. }
        registeredAt: { type: string, format: date-time }
        startable: { type: boolean, description: False if the embedded program that registered it has ended. }
        version: { type: integer, description: Absent if the registration has no number. }
        description: { type: string }
        labels: { type: object, additionalProperties: { type: string } }
        owners: { type: array, items: { type: string } }
        source: { type: string, description: The source that owns the name. }
    RegisteredWorkflowPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/RegisteredWorkflow" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
