openapi: 3.1.0
info:
  title: Definitions
  version: "1"
tags:
  - name: definitions
    description: Workflows and deployments that are uploaded with their code.
paths:
  /api/v1/definitions:
    post:
      operationId: submitDefinition
      tags: [definitions]
      x-role: runner
      x-max-body-bytes: 536870912
      summary: Upload a project's folder, and start, register or deploy a file in it
      description: >-
        A submitted job reads the file, so `/api/v1/jobs/{id}` also shows and stops it.
        Status 202 says only that this job exists. The outcome is in `state`.
      parameters:
        - name: action
          in: query
          required: true
          description: "The same as `mobula workflow run --detach`, `mobula apply` for one workflow, `mobula serve deploy`, or `mobula plan` and `mobula apply` for a folder. `preview` takes the parameters of `start`, and only says in `notes` what would run."
          schema: { type: string, enum: [start, register, deploy, plan, apply, preview] }
        - name: file
          in: query
          required: true
          description: The path of a YAML file in the zip file, or `module:name` of a workflow that is a Python function. For `plan` and `apply`, a folder such as `.`.
          schema: { type: string, maxLength: 500, pattern: "^[^-@\\x00-\\x1f][^\\x00-\\x1f]*$" }
        - name: input
          in: query
          description: The input of the run as JSON text. Put a large or private one into the entry `.mobula-input.json` of the zip file instead.
          schema: { type: string, maxLength: 8000, pattern: "^[^\\x00]+$" }
        - name: key
          in: query
          description: A second start with this key gives the first run.
          schema: { $ref: "#/components/schemas/DefinitionWord" }
        - name: retry
          in: query
          description: The id of an ended run, which continues with the uploaded code.
          schema: { $ref: "#/components/schemas/DefinitionWord" }
        - name: from
          in: query
          description: A step. With `retry` it runs again; a new run executes only this step and those after it.
          schema: { $ref: "#/components/schemas/DefinitionWord" }
        - name: ifChanged
          in: query
          description: With `retry`, the choice for the saved work of a sweep or training run that has changed.
          schema: { type: string, enum: [stop, keep, repeat] }
        - name: source
          in: query
          description: The owner of the definitions, unless a `mobula.yaml` names it. For `register`, `plan` and `apply`.
          schema: { $ref: "#/components/schemas/DefinitionWord" }
        - name: env
          in: query
          description: An environment of the `mobula.yaml` or the catalog. For all actions but `deploy`.
          schema: { $ref: "#/components/schemas/DefinitionWord" }
        - name: takeOver
          in: query
          description: Also replaces what another source owns.
          schema: { type: boolean }
        - name: dropWaiting
          in: query
          description: Also makes the changes that drop waiting work. For `register`, `plan` and `apply`.
          schema: { type: boolean }
        - name: prune
          in: query
          description: With `plan` and `apply`, removes what the source owns and the folder lacks.
          schema: { type: boolean }
        - $ref: "#/components/parameters/DefinitionWait"
      requestBody:
        required: true
        description: A zip file of at most 512 MiB, with at most 100,000 entries and 2 GiB of files.
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "202":
          description: The node has saved the job.
          content: { application/json: { schema: { $ref: "#/components/schemas/Definition" } } }
  /api/v1/definitions/{id}:
    get:
      operationId: getDefinition
      tags: [definitions]
      x-role: viewer
      summary: Get the outcome of an upload
      parameters:
        - { name: id, in: path, required: true, schema: { type: string, minLength: 1, maxLength: 200 } }
        - $ref: "#/components/parameters/DefinitionWait"
      responses:
        "200":
          description: The present state.
          content: { application/json: { schema: { $ref: "#/components/schemas/Definition" } } }
components:
  parameters:
    DefinitionWait:
      name: waitMillis
      in: query
      description: How long to wait while the state is `running`.
      schema: { type: integer, minimum: 0, maximum: 30000, default: 0 }
  schemas:
    DefinitionWord:
      type: string
      maxLength: 200
      pattern: "^[^\\x00-\\x1f]+$"
    Definition:
      type: object
      required: [id, state, mistakes, notes, output]
      properties:
        id: { type: string, description: The id of the job that reads the file. }
        state:
          type: string
          enum: [running, succeeded, failed]
          description: "`succeeded`: the run is on disk, the workflow is registered, or the deployments serve."
        run: { type: string, description: The id of the run that was started or found. }
        code: { type: string, description: "After a failure, its stable name." }
        message: { type: string, description: "The cause and the remedy of a failure, apart from `mistakes`. Without both, see `output`." }
        mistakes:
          type: array
          description: The mistakes in the uploaded files.
          items:
            type: object
            required: [file, line, column, message]
            properties:
              file: { type: string }
              line: { type: integer }
              column: { type: integer }
              message: { type: string }
        notes: { type: array, items: { type: string }, description: "`output` without the line that names the run." }
        output: { type: array, items: { type: string }, description: "The last 1,000 lines of the job, with its warnings." }
