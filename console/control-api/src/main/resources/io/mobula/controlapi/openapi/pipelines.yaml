openapi: 3.1.0
info:
  title: Views of pipelines
  version: "1"
tags:
  - name: notifications
    description: Rules that send messages about runs.
paths:
  /api/v1/workflow-overview:
    get:
      operationId: getWorkflowOverview
      tags: [workflows]
      summary: List the registered workflows with their recent runs and their triggers
      x-role: viewer
      parameters:
        - $ref: "workflows.yaml#/components/parameters/Label"
        - { name: owner, in: query, schema: { type: string, maxLength: 200 } }
        - { name: text, in: query, description: A part of the name or the description., schema: { type: string, maxLength: 200 } }
        - { name: state, in: query, description: The state of the run that started last., schema: { $ref: "runs.yaml#/components/schemas/RunState" } }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of workflows.
          content: { application/json: { schema: { $ref: "#/components/schemas/WorkflowOverview" } } }
  /api/v1/workflows/{name}/grid:
    get:
      operationId: getWorkflowGrid
      tags: [workflows]
      summary: List a month of runs with the states of their steps, the latest date first
      description: >-
        A page has the runs of 31 days, but at least 31 runs and at most `limit`. A run without a `date` counts by its start.
        If a column lacks its `steps`, repeat the request: each one reads further runs. The workflow need not be registered.
      x-role: viewer
      parameters:
        - $ref: "runs.yaml#/components/parameters/WorkflowName"
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
        - $ref: "runs.yaml#/components/parameters/Fold"
      responses:
        "200":
          description: One page of columns.
          content: { application/json: { schema: { $ref: "#/components/schemas/GridColumnPage" } } }
  /api/v1/runs/{id}/cells:
    get:
      operationId: getRunCells
      tags: [runs]
      summary: Sum up the steps of each name, as in a column of the grid
      x-role: viewer
      parameters:
        - $ref: "runs.yaml#/components/parameters/RunId"
        - $ref: "runs.yaml#/components/parameters/Fold"
      responses:
        "200":
          description: The cells.
          content: { application/json: { schema: { $ref: "#/components/schemas/GridCells" } } }
  /api/v1/workflows/{name}/form:
    get:
      operationId: getWorkflowForm
      tags: [workflows]
      summary: Describe the input of a registered workflow
      x-role: viewer
      parameters:
        - $ref: "runs.yaml#/components/parameters/WorkflowName"
      responses:
        "200":
          description: The whole input as one field.
          content: { application/json: { schema: { $ref: "#/components/schemas/FormField" } } }
  /api/v1/notifications:
    get:
      operationId: listNotifications
      tags: [notifications]
      summary: List the notifications by name
      x-role: viewer
      parameters:
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of notifications.
          content: { application/json: { schema: { $ref: "#/components/schemas/NotificationPage" } } }
  /api/v1/notifications/{name}:
    get:
      operationId: getNotification
      tags: [notifications]
      summary: Get a notification with its latest messages
      x-role: viewer
      parameters:
        - { name: name, in: path, required: true, schema: { type: string, minLength: 1, maxLength: 200 } }
      responses:
        "200":
          description: The notification.
          content: { application/json: { schema: { $ref: "#/components/schemas/Notification" } } }
components:
  schemas:
    WorkflowOverview:
      type: object
      required: [items, total, labels, owners]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/WorkflowActivity" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
        labels: { type: array, items: { type: string }, description: "The first 1,000 labels of all workflows, as `key=value`." }
        owners: { type: array, items: { type: string }, description: "The first 1,000 owners of all workflows." }
    WorkflowActivity:
      type: object
      required: [workflow, runs, triggers]
      properties:
        workflow: { $ref: "runs.yaml#/components/schemas/RegisteredWorkflow" }
        triggers: { type: array, items: { $ref: "triggers.yaml#/components/schemas/Trigger" } }
        runs:
          type: array
          description: The 14 runs that started last, the newest first.
          items:
            type: object
            required: [id, state, startedAt]
            properties:
              id: { type: string }
              state: { $ref: "runs.yaml#/components/schemas/RunState" }
              startedAt: { type: string, format: date-time }
              durationMillis: { type: integer, format: int64, description: Absent until the run has ended. }
    GridColumn:
      type: object
      required: [run]
      properties:
        run: { $ref: "runs.yaml#/components/schemas/Run" }
        steps: { $ref: "#/components/schemas/GridCells" }
    GridCells:
      type: object
      required: [cells, nameCount, idleMillis]
      properties:
        cells:
          type: array
          description: The first 200 names, in the order in which they began.
          items: { $ref: "#/components/schemas/GridCell" }
        nameCount: { type: integer }
        idleMillis: { type: integer, format: int64, description: The part of the run's `durationMillis` between its ends and its retries. }
    GridCell:
      type: object
      required: [name, states, attempts]
      properties:
        name: { type: string }
        states: { $ref: "runs.yaml#/components/schemas/StepCounts" }
        answers: { $ref: "runs.yaml#/components/schemas/AnswerCounts" }
        marks: { $ref: "runs.yaml#/components/schemas/MarkCounts" }
        path: { type: string, description: "The first step that has failed, or the only one." }
        attempts: { type: integer, description: "The most attempts of one step, also before retries of the run, but not before a replay. From 1 to 100." }
        durationMillis: { type: integer, format: int64, description: "From the first start to the last end, once all have ended." }
        error: { type: string, description: The last line of the error of the step in `path`. }
        resultBytes: { type: integer, format: int64, description: "The encoded size of the result of the step in `path`, if it has one." }
    GridColumnPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/GridColumn" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    FormField:
      type: object
      description: Describes an input or the payload of a signal. Values are JSON text, so that numbers keep their digits.
      required: [name, type, required, choices, fields]
      properties:
        name: { type: string, description: The key within the enclosing record; empty for the whole value. }
        type: { type: string, enum: [text, integer, number, boolean, date, time, url, list, object, record, any, nothing] }
        required: { type: boolean }
        description: { type: string }
        choices: { type: array, items: { type: string }, description: "The allowed values, or those of the items of a list. Empty if all are allowed." }
        fallback: { type: string, description: The value that counts if none is given. }
        fields: { type: array, items: { $ref: "#/components/schemas/FormField" }, description: The fields of a record. }
    Notification:
      type: object
      required: [name, events, channel, unsent, deliveries]
      properties:
        name: { type: string }
        workflow: { type: string, description: Absent if it reports all workflows. }
        events: { type: string, description: The events that it reports in words. }
        channel: { type: string, description: Its receiver in words. Other roles than admin get only its kind. }
        unsent: { type: integer }
        nextAttempt: { type: string, format: date-time }
        problem: { type: string, description: Why messages do not arrive at the moment. }
        deliveries:
          type: array
          description: The latest ten messages, the newest first.
          items:
            type: object
            required: [id, time, subject, outcome, attempts, detail]
            properties:
              id: { type: string }
              time: { type: string, format: date-time }
              subject: { type: string }
              outcome: { type: string, enum: [DELIVERED, RETRYING, FAILED] }
              attempts: { type: integer }
              detail: { type: string, description: Why the latest attempt has failed; may be empty. }
    NotificationPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Notification" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
