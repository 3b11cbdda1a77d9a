openapi: 3.1.0
info:
  title: Serving
  version: "1"
tags:
  - name: serving
    description: Deployments with their replicas and traffic.
paths:
  /api/v1/serving:
    get:
      operationId: getServing
      tags: [serving]
      summary: Get all listeners and deployments
      x-role: viewer
      responses:
        "200":
          description: The listeners, the oldest first, and the deployments by name.
          content: { application/json: { schema: { $ref: "#/components/schemas/Serving" } } }
  /api/v1/deployments/{name}:
    get:
      operationId: getDeployment
      tags: [serving]
      summary: Get a deployment with its replicas, versions and recent traffic
      description: The traffic and the versions begin again when the controller of serving restarts.
      x-role: viewer
      parameters:
        - $ref: "#/components/parameters/DeploymentName"
        - name: minutes
          in: query
          description: How far back the traffic goes.
          schema: { type: integer, minimum: 1, maximum: 60, default: 15 }
      responses:
        "200":
          description: The deployment.
          content: { application/json: { schema: { $ref: "#/components/schemas/DeploymentDetails" } } }
    delete:
      operationId: removeDeployment
      tags: [serving]
      summary: Remove a deployment after its open requests
      description: With the last deployment, the listeners end too.
      x-role: admin
      parameters: [{ $ref: "#/components/parameters/DeploymentName" }]
      responses:
        "204": { description: Its last replica has ended. }
  /api/v1/deployments/{name}/promote:
    post:
      operationId: promoteDeployment
      tags: [serving]
      summary: Let the canary or shadow answer more requests
      x-role: admin
      parameters:
        - $ref: "#/components/parameters/DeploymentName"
        - name: percent
          in: query
          description: Its share of the requests. With 100 it replaces the version that serves.
          schema: { type: integer, minimum: 1, maximum: 100, default: 100 }
      responses:
        "204": { description: The change has ended. }
  /api/v1/deployments/{name}/rollback:
    post:
      operationId: rollBackDeployment
      tags: [serving]
      summary: End a canary or shadow, or else return to the previous version
      x-role: admin
      parameters: [{ $ref: "#/components/parameters/DeploymentName" }]
      responses:
        "204": { description: The earlier version serves. }
  /api/v1/deployments/{name}/try:
    post:
      operationId: tryRoute
      tags: [serving]
      summary: Send one request to a route of the deployment
      description: >-
        The newest listener of the cluster handles the request like one of its own clients. After 10 s it answers 504.
      x-role: runner
      x-max-body-bytes: 262144
      parameters: [{ $ref: "#/components/parameters/DeploymentName" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/RouteRequest" } } }
      responses:
        "200":
          description: The listener's answer, whatever its status.
          content: { application/json: { schema: { $ref: "#/components/schemas/RouteAnswer" } } }
  /api/v1/deployments/{name}/call:
    post:
      operationId: callDeployment
      tags: [serving]
      summary: Call a method of a Python deployment, as the handle of the Python client does
      description: The method needs no route. If it raises an exception, the answer is 409 with the code `PYTHON_FAILED`.
      x-role: runner
      x-max-body-bytes: 16777216
      parameters:
        - $ref: "#/components/parameters/DeploymentName"
        - { name: method, in: query, required: true, schema: { type: string, minLength: 1, maxLength: 200 } }
        - { name: key, in: query, description: Chooses the replica or the object., schema: { type: string, maxLength: 1024 } }
      requestBody:
        required: true
        description: The pickled arguments.
        content: { application/octet-stream: { schema: { type: string, format: binary } } }
      responses:
        "200":
          description: The pickled result.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
components:
  parameters:
    DeploymentName:
      name: name
      in: path
      required: true
      schema: { type: string, minLength: 1, maxLength: 200 }
  schemas:
    Serving:
      type: object
      required: [listeners, deployments]
      properties:
        listeners: { type: array, items: { type: string }, description: Their URLs. }
        deployments: { type: array, items: { $ref: "#/components/schemas/Deployment" } }
    Deployment:
      type: object
      required: [name, type, state, version, targetVersion, readyReplicas, targetReplicas, routes, traffic]
      properties:
        name: { type: string }
        type: { type: string, description: The deployed class. }
        state: { type: string, enum: [RUNNING, UPDATING, DEGRADED, REMOVING] }
        version: { type: integer, format: int64, description: The version that serves; 0 until the first one does. }
        targetVersion: { type: integer, format: int64 }
        readyReplicas: { type: integer }
        targetReplicas: { type: integer }
        routes: { type: array, items: { type: string }, description: As `mobula serve status` prints them. }
        traffic: { $ref: "#/components/schemas/ReplicaTraffic" }
    ReplicaTraffic:
      type: object
      description: Counts since the replicas started; rates of the last ten seconds; latencies of the slowest replica.
      required: [requests, errors, requestsPerSecond, errorsPerSecond, p50Millis, p99Millis]
      properties:
        requests: { type: integer, format: int64 }
        errors: { type: integer, format: int64 }
        requestsPerSecond: { type: number }
        errorsPerSecond: { type: number }
        p50Millis: { type: number }
        p99Millis: { type: number }
    DeploymentDetails:
      type: object
      required: [deployment, listeners, paths, needsToken, replicas, versions, history, decisions]
      properties:
        deployment: { $ref: "#/components/schemas/Deployment" }
        listeners: { type: array, items: { type: string } }
        paths: { type: array, items: { type: string }, description: The paths without parameters that take `POST` in the version that serves. }
        needsToken: { type: boolean }
        replicas: { type: array, items: { $ref: "#/components/schemas/DeploymentReplica" } }
        versions:
          type: array
          description: The last 20 deploys, the newest first.
          items: { $ref: "#/components/schemas/DeploymentVersion" }
        history:
          type: array
          description: Intervals of about 5 s, the oldest first.
          items: { $ref: "#/components/schemas/TrafficInterval" }
        autoscaling: { $ref: "#/components/schemas/DeploymentAutoscaling" }
        candidate: { $ref: "#/components/schemas/DeploymentCandidate" }
        rollbackVersion: { type: integer, format: int64, description: The version to which a rollback returns. }
        errorLimit:
          type: number
          description: The rise of the share of failed requests that now leads to a rollback.
        decisions:
          type: array
          description: The last 10 changes of the number of replicas, promotions and rollbacks, the newest first. If replicas have failed, an entry before them has the number of faults and the last cause.
          items: { $ref: "#/components/schemas/DeploymentDecision" }
    DeploymentAutoscaling:
      type: object
      description: Has one of the two targets.
      required: [minReplicas, maxReplicas]
      properties:
        minReplicas: { type: integer }
        maxReplicas: { type: integer }
        targetOngoing: { type: number }
        targetLatencyMillis: { type: number }
    DeploymentCandidate:
      type: object
      description: A new version that runs beside the one that serves.
      required: [version, kind, percent]
      properties:
        version: { type: integer, format: int64 }
        kind: { type: string, enum: [CANARY, SHADOW] }
        percent: { type: integer }
    DeploymentDecision:
      type: object
      required: [at, text]
      properties:
        at: { type: string, format: date-time }
        text: { type: string }
    DeploymentReplica:
      type: object
      required: [id, version, state, node, ongoing, traffic]
      properties:
        id: { type: string }
        version: { type: integer, format: int64 }
        state: { type: string, enum: [STARTING, READY, STALLED, DRAINING] }
        node: { type: string, description: Empty while it starts. }
        ongoing: { type: integer }
        traffic: { $ref: "#/components/schemas/ReplicaTraffic" }
    DeploymentVersion:
      type: object
      required: [version, type, replicas, readyReplicas, deployedAt]
      properties:
        version: { type: integer, format: int64 }
        type: { type: string }
        replicas:
          type: integer
          description: The number that the deploy has asked for. A canary or shadow starts only its share of them.
        readyReplicas: { type: integer, description: The number of its replicas that are ready now. }
        deployedAt: { type: string, format: date-time }
        model:
          type: object
          description: The version's model, or else its largest file. Absent if it has no files.
          required: [name, hash]
          properties:
            name: { type: string }
            hash: { type: string, description: "For a file, the first 16 digits of its SHA-256 hash." }
        end:
          type: string
          description: The way in which the version was given up. `WITHDRAWN` means that another deploy or a removal came before it served.
          enum: [FAILED, ROLLED_BACK_ON_ERRORS, ROLLED_BACK_BY_USER, WITHDRAWN]
        problem: { type: string, description: "Why the deploy has failed, or why the controller has rolled the version back." }
    TrafficInterval:
      type: object
      description: Latencies are the time within a replica, over all replicas. They are absent without requests.
      required: [endedAt, lengthMillis, requests, errors, refused]
      properties:
        endedAt: { type: string, format: date-time }
        lengthMillis: { type: integer, format: int64 }
        requests: { type: integer, format: int64, description: The requests that replicas have run. }
        errors: { type: integer, format: int64, description: Those of them that failed in the user's code. }
        refused: { type: integer, format: int64, description: HTTP requests that got 503 or 504 from a listener or that have crashed replicas. }
        p50Millis: { type: number }
        p90Millis: { type: number }
        p99Millis: { type: number }
    RouteRequest:
      type: object
      required: [path, body]
      additionalProperties: false
      properties:
        path: { type: string, minLength: 1, maxLength: 2000, description: One of the deployment's `paths`. }
        body: { type: string, maxLength: 200000, description: Sent unchanged as JSON. }
        token: { type: string, maxLength: 512, description: "The deployment's token, if it needs one." }
    RouteAnswer:
      type: object
      required: [status, contentType, body, sizeBytes, truncated, durationMillis]
      properties:
        status: { type: integer }
        contentType: { type: string }
        body: { type: string, description: "The first 256 KiB, read as UTF-8." }
        sizeBytes: { type: integer, format: int64 }
        truncated: { type: boolean }
        durationMillis: { type: number }
