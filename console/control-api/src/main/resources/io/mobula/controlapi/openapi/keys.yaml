openapi: 3.1.0
info:
  title: Actors by key
  version: "1"
tags:
  - name: keys
    description: Actors by key. Names and keys are in the query, because they may be any text.
paths:
  /api/v1/actors-by-key:
    get:
      operationId: listActorsByKey
      tags: [keys]
      summary: List the names of all actors by key
      x-role: viewer
      parameters:
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: One page of names, from all namespaces.
          content: { application/json: { schema: { $ref: "#/components/schemas/ActorsByKeyPage" } } }
    delete:
      operationId: removeActorsByKey
      tags: [keys]
      summary: Delete the definition of a name and all its keys
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
      responses:
        "204": { description: The definition and all keys are deleted. }
  /api/v1/keys:
    get:
      operationId: listKeys
      tags: [keys]
      summary: List the keys of a name, sorted by their code points
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - name: prefix
          in: query
          description: Only the keys that begin with this text.
          schema: { type: string, maxLength: 1024 }
        - $ref: "common.yaml#/components/parameters/Limit"
        - name: cursor
          in: query
          description: The page begins after this key. Pass the `nextCursor` of the previous page.
          schema: { type: string, minLength: 1, maxLength: 1024 }
      responses:
        "200":
          description: One page of keys. It has no total, because counting would read all keys.
          content: { application/json: { schema: { $ref: "#/components/schemas/KeyPage" } } }
  /api/v1/key:
    get:
      operationId: getKey
      tags: [keys]
      summary: Inspect a key without waking it
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/ActorKey"
      responses:
        "200":
          description: The key, as its last call has saved it.
          content: { application/json: { schema: { $ref: "#/components/schemas/KeyDetails" } } }
    delete:
      operationId: deleteKey
      tags: [keys]
      summary: Delete the state, the saved maps and the timers of a key, after its earlier calls
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/ActorKey"
      responses:
        "204": { description: The key is deleted. }
  /api/v1/key/interrupt:
    post:
      operationId: interruptKey
      tags: [keys]
      summary: Interrupt the running call of a key, and undo its changes
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/ActorKey"
      responses:
        "204": { description: The call is interrupted. }
  /api/v1/keys/activity:
    get:
      operationId: getKeyActivity
      tags: [keys]
      summary: Get the running calls, the queues, and the failed sends and timers of keys
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/OnlyKey"
      responses:
        "200":
          description: The activity of one key, or of all.
          content: { application/json: { schema: { $ref: "#/components/schemas/KeyActivity" } } }
  /api/v1/keys/failed/repeat:
    post:
      operationId: repeatFailedWork
      tags: [keys]
      summary: Repeat failed sends and timers now, and give them all attempts again
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/OnlyKey"
        - $ref: "#/components/parameters/FailedWorkId"
      responses:
        "204": { description: They are repeated within a second. }
  /api/v1/keys/failed/discard:
    post:
      operationId: discardFailedWork
      tags: [keys]
      summary: Drop failed sends and timers for good, except for those that run now
      x-role: runner
      parameters:
        - $ref: "#/components/parameters/KeysName"
        - $ref: "#/components/parameters/KeysNamespace"
        - $ref: "#/components/parameters/OnlyKey"
        - $ref: "#/components/parameters/FailedWorkId"
      responses:
        "204": { description: They are dropped. }
components:
  parameters:
    OnlyKey:
      name: key
      in: query
      description: Only this key. By default, all keys.
      schema: { type: string, minLength: 1, maxLength: 1024 }
    FailedWorkId:
      name: id
      in: query
      description: Only the send or timer with this id.
      schema: { type: string, minLength: 1, maxLength: 100 }
    KeysName:
      name: name
      in: query
      required: true
      description: The name of the actors by key.
      schema: { type: string, minLength: 1, maxLength: 1024 }
    KeysNamespace:
      name: namespace
      in: query
      description: The namespace of the name.
      schema: { type: string, minLength: 1, maxLength: 1024, default: default }
    ActorKey:
      name: key
      in: query
      required: true
      description: The key.
      schema: { type: string, minLength: 1, maxLength: 1024 }
  schemas:
    ActorsByKey:
      type: object
      required: [namespace, name, type, state, nodes, sizeBytes, sleepAfterMillis, selectors]
      properties:
        namespace: { type: string }
        name: { type: string }
        type: { type: string, description: The class of the actors. }
        state:
          type: string
          enum: [RUNNING, WAITING, STOPPED]
          description: While WAITING, some keys have no node yet. When STOPPED, only the saved state is left.
        remark: { type: string, description: "Why the actors wait, or that another embedded program runs them." }
        nodes: { type: array, items: { type: string } }
        sizeBytes:
          type: integer
          format: int64
          description: The stored size of all keys, with the changes and deletions that are not merged yet.
        sleepAfterMillis: { type: integer, format: int64 }
        selectors: { type: array, items: { type: string } }
    ActorsByKeyPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/ActorsByKey" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    KeyPage:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { type: string } }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    KeyDetails:
      type: object
      required: [key, state, snapshot, maps, mapCount, timers, timerCount]
      properties:
        key: { type: string }
        state:
          type: string
          enum: [AWAKE, ASLEEP, UNKNOWN]
          description: UNKNOWN if another embedded program runs the key.
        node: { type: string, description: "The node that runs the key, or will when it wakes." }
        snapshot: { $ref: "runs.yaml#/components/schemas/ValuePreview" }
        maps:
          type: array
          description: The first 100 saved maps that have entries, by name.
          items:
            type: object
            required: [name, entries]
            properties:
              name: { type: string }
              entries: { type: integer, format: int64 }
        mapCount: { type: integer, format: int64 }
        timers:
          type: array
          description: The 100 timers that are due first.
          items:
            type: object
            required: [name, due]
            properties:
              name: { type: string }
              due: { type: string, format: date-time }
        timerCount: { type: integer, format: int64 }
    KeyActivity:
      type: object
      required: [busiest, failed, totals, silentShards]
      properties:
        busiest:
          type: array
          description: Up to 100 keys. Calls of a second or more come first, then long queues, then high rates.
          items: { $ref: "#/components/schemas/KeyLoad" }
        failed:
          type: array
          description: The 100 failed sends and timers with the most attempts.
          items: { $ref: "#/components/schemas/FailedWork" }
        totals:
          type: object
          description: Sums that include the keys and the failures that are not listed.
          required: [awakeKeys, waitingCalls, callsPerSecond, longestCallMillis, failedWork]
          properties:
            awakeKeys: { type: integer, format: int64 }
            waitingCalls: { type: integer, format: int64 }
            callsPerSecond: { type: number }
            longestCallMillis: { type: integer, format: int64 }
            failedWork: { type: integer, format: int64 }
        silentShards: { type: integer, description: Shards that have not answered. Their keys are missing. }
    KeyLoad:
      type: object
      required: [key, runningMillis, waitingCalls, callsPerSecond]
      properties:
        key: { type: string }
        runningCall: { type: string }
        runningMillis: { type: integer, format: int64 }
        waitingCalls: { type: integer }
        callsPerSecond: { type: number, description: An average over about the last minute. }
        lastError:
          type: object
          required: [time, message]
          properties:
            time: { type: string, format: date-time }
            message: { type: string }
    FailedWork:
      type: object
      required: [id, key, state, attempts, time, error]
      properties:
        id: { type: string }
        key: { type: string, description: "It has made the send, or has the timer." }
        receiver:
          type: object
          description: Present for a send.
          required: [name, key]
          properties:
            name:
              type: object
              required: [namespace, name]
              properties:
                namespace: { type: string }
                name: { type: string }
            key: { type: string }
        timer: { type: string, description: Present for a timer. }
        state:
          type: string
          enum: [PAUSING, RUNNING, KEPT]
          description: When KEPT, it has used up its attempts, and waits for an operator or a new version.
        attempts: { type: integer }
        time: { type: string, format: date-time }
        error: { type: string }
