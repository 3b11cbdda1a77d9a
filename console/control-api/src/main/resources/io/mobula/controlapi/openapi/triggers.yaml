openapi: 3.1.0
info:
  title: Triggers
  version: "1"
tags:
  - name: triggers
    description: Schedules, webhooks and other events that start workflows, and backfills.
paths:
  /api/v1/triggers:
    get:
      operationId: listTriggers
      tags: [triggers]
      summary: List the triggers by name
      x-role: viewer
      parameters:
        - $ref: "workflows.yaml#/components/parameters/Label"
        - { name: workflow, in: query, description: Only those of this workflow., schema: { type: string, maxLength: 200 } }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of triggers.
          content: { application/json: { schema: { $ref: "#/components/schemas/TriggerPage" } } }
  /api/v1/triggers/{name}:
    parameters: [{ $ref: "#/components/parameters/TriggerName" }]
    get:
      operationId: getTrigger
      tags: [triggers]
      summary: Get a trigger with its next times and its latest firings
      x-role: viewer
      responses:
        "200":
          description: The trigger.
          content: { application/json: { schema: { $ref: "#/components/schemas/Trigger" } } }
    delete:
      operationId: removeTrigger
      tags: [triggers]
      summary: Remove a trigger; its runs stay
      description: Status 409 if work waits, other than the times of a schedule, unless `dropWaiting` is set.
      x-role: runner
      parameters:
        - { name: dropWaiting, in: query, description: "Drops the causes, files and ends of runs that wait.", schema: { type: boolean } }
      responses:
        "204": { description: The trigger is removed. }
  /api/v1/triggers/{name}/pause:
    parameters: [{ $ref: "#/components/parameters/TriggerName" }]
    post:
      operationId: pauseTrigger
      tags: [triggers]
      summary: Let a trigger start no more runs
      x-role: runner
      responses:
        "200":
          description: The paused trigger.
          content: { application/json: { schema: { $ref: "#/components/schemas/Trigger" } } }
  /api/v1/triggers/{name}/resume:
    parameters: [{ $ref: "#/components/parameters/TriggerName" }]
    post:
      operationId: resumeTrigger
      tags: [triggers]
      summary: End the pause of a trigger
      x-role: runner
      parameters:
        - { name: dropWaiting, in: query, description: "Drops the causes, files and ends of runs that wait.", schema: { type: boolean } }
      responses:
        "200":
          description: The active trigger.
          content: { application/json: { schema: { $ref: "#/components/schemas/Trigger" } } }
  /api/v1/triggers/{name}/fire:
    parameters: [{ $ref: "#/components/parameters/TriggerName" }]
    post:
      operationId: fireTrigger
      tags: [triggers]
      summary: Act as if the trigger had a cause now
      x-role: runner
      requestBody:
        content: { application/json: { schema: { $ref: "#/components/schemas/FireRequest" } } }
      responses:
        "200":
          description: What the trigger has done.
          content: { application/json: { schema: { $ref: "#/components/schemas/Firing" } } }
  /api/v1/webhooks/{name}:
    parameters: [{ $ref: "#/components/parameters/TriggerName" }]
    post:
      operationId: receiveWebhook
      tags: [triggers]
      summary: Give a signed request to the webhook trigger with this name
      description: >-
        Needs no token, but a signature with the trigger's secret: the headers of Standard Webhooks if the secret
        begins with whsec_, or else X-Hub-Signature-256. A repeated request starts no second run. The answer comes when the request is on disk.
      x-role: anyone
      x-audit: false
      x-max-body-bytes: 26214400
      parameters:
        - { name: X-Hub-Signature-256, in: header, schema: { type: string } }
        - { name: X-GitHub-Event, in: header, description: "With it, a form with the field payload counts as that field. The event ping starts no run.", schema: { type: string } }
        - { name: webhook-id, in: header, schema: { type: string } }
        - { name: webhook-timestamp, in: header, schema: { type: string } }
        - { name: webhook-signature, in: header, schema: { type: string } }
      requestBody:
        description: Text in UTF-8 of any media type, up to 25 MiB. It must be JSON if it becomes the workflow's input.
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200":
          description: What the trigger has done.
          content: { application/json: { schema: { $ref: "#/components/schemas/Firing" } } }
  /api/v1/backfills:
    get:
      operationId: listBackfills
      tags: [triggers]
      summary: List the backfills, the newest first
      x-role: viewer
      parameters:
        - { name: workflow, in: query, description: Only those of this workflow., schema: { type: string, maxLength: 200 } }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of backfills.
          content: { application/json: { schema: { $ref: "#/components/schemas/BackfillPage" } } }
    post:
      operationId: startBackfill
      tags: [triggers]
      summary: Start a run for each past time of a schedule, or for each partition
      x-role: runner
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/BackfillRequest" } } }
      responses:
        "200":
          description: The backfill is on disk.
          content: { application/json: { schema: { $ref: "#/components/schemas/Backfill" } } }
  /api/v1/backfill-previews:
    post:
      operationId: previewBackfill
      tags: [triggers]
      summary: List the runs that a backfill would start, and start nothing
      x-role: runner
      x-audit: false
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/BackfillRequest" } } }
      responses:
        "200":
          description: The runs that it would start now.
          content: { application/json: { schema: { $ref: "#/components/schemas/BackfillPreview" } } }
  /api/v1/backfills/{id}/cancel:
    post:
      operationId: cancelBackfill
      tags: [triggers]
      summary: Let a backfill start no more runs; running ones continue
      x-role: runner
      parameters: [{ name: id, in: path, required: true, schema: { type: string, maxLength: 100 } }]
      responses:
        "200":
          description: The backfill, which has ended.
          content: { application/json: { schema: { $ref: "#/components/schemas/Backfill" } } }
components:
  parameters:
    TriggerName:
      name: name
      in: path
      required: true
      schema: { type: string, minLength: 1, maxLength: 100 }
  schemas:
    Trigger:
      type: object
      required: [name, workflow, source, options, zone, paused, nextTimes, waiting, behind, problem, history]
      properties:
        name: { type: string }
        workflow: { type: string }
        source: { type: string, description: The events on which it fires in words. }
        cron: { type: string, description: The expression if it fires by one. }
        periodMillis: { type: integer, format: int64, description: The period if it fires at fixed intervals. }
        unless: { type: string, description: The condition in words under which its schedule leaves out a time. }
        options: { type: string, description: Its options in words. }
        zone: { type: string, description: The time zone of its schedule. }
        input: { type: string, description: The input of its runs as JSON text. }
        paused: { type: boolean }
        nextTimes: { type: array, items: { type: string, format: date-time } }
        waiting: { type: integer, description: The causes that wait for the end of a run. }
        behind: { type: boolean, description: Whether its causes come faster than its runs end. The problem then says so. }
        problem: { type: string, description: Why it starts nothing at the moment or starts runs late; may be empty. }
        history: { type: array, items: { $ref: "#/components/schemas/Firing" } }
    Firing:
      type: object
      required: [time, cause, outcome, run]
      properties:
        time: { type: string, format: date-time }
        cause: { type: string }
        outcome: { type: string, enum: [STARTED, QUEUED, SKIPPED, REPEATED, NOT_NEEDED] }
        run: { type: string, description: The run that was started or that was in the way; may be empty. The answer to a webhook names only the request's own run. }
    FireRequest:
      type: object
      additionalProperties: false
      properties:
        input: { description: Replaces the trigger's input for this run. }
    TriggerPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Trigger" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    Backfill:
      type: object
      required: [id, workflow, items, state, started, total, succeeded, failed, leftOut, running, note]
      properties:
        id: { type: string }
        workflow: { type: string }
        items: { type: string, description: Its times or partitions in words. }
        times:
          type: object
          description: The parts of `items`, if its times come from a cron expression.
          required: [cron, zone, range, newestFirst]
          properties:
            cron: { type: string }
            zone: { type: string }
            range: { type: string, description: Its first and its last date in words. }
            newestFirst: { type: boolean }
        state: { type: string, enum: [RUNNING, SUCCEEDED, FAILED, CANCELLED] }
        started: { type: string, format: date-time }
        total: { type: integer }
        succeeded: { type: integer }
        failed: { type: integer, description: The runs that have failed or were cancelled. A later retry does not change it. }
        leftOut: { type: integer, description: The items that needed no run. }
        running: { type: array, items: { type: string } }
        note: { type: string }
    BackfillRequest:
      type: object
      additionalProperties: false
      required: [name]
      examples: [{ name: nights, from: "2026-03-01", to: "2026-03-02" }]
      properties:
        name: { type: string, minLength: 1, maxLength: 100, description: "A trigger with a schedule, or a workflow." }
        from: { type: string, maxLength: 40, description: "A date, or a time such as 2026-03-01T06:00, which may have an offset." }
        to: { type: string, maxLength: 40, description: The last date or time. It is included. }
        zone: { type: string, maxLength: 100, description: "Default: that of the cron expression or the workflow's file, else UTC." }
        partitions: { type: array, items: { type: string }, description: In place of from and to. }
        only: { type: string, enum: [ALL, MISSING, FAILED, MISSING_OR_FAILED] }
        concurrency: { type: integer, minimum: 1, maximum: 256 }
        newestFirst: { type: boolean }
        input: { description: Replaces the trigger's input. }
    BackfillPreview:
      type: object
      required: [workflow, total, runs, items]
      properties:
        workflow: { type: string }
        total: { type: integer, description: The number of times or partitions. }
        runs: { type: integer, description: How many of them need a run. }
        items: { type: array, items: { type: string }, description: "The first 1,000 of those, in their order." }
    BackfillPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Backfill" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
