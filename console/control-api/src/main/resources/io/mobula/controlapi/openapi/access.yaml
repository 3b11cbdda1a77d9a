openapi: 3.1.0
info: { title: Access, version: "1" }
tags:
  - name: access
    description: Logins, tokens and the audit log.
paths:
  /api/v1/session:
    get:
      operationId: getSession
      tags: [access]
      summary: Show who the caller is
      description: Also answers callers without a valid token, so that a page can decide whether to ask for one.
      x-role: anyone
      responses:
        "200":
          description: The caller.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Session" }
    post:
      operationId: logIn
      tags: [access]
      summary: Log a browser in
      description: |
        Exchanges a token, a one-time code or the login provider's answer for a cookie that lasts 12 hours. `mobula ui` opens the dashboard at
        `/#login=CODE`. With the cookie, all requests but GET must come from the dashboard's own origin.
      x-role: anyone
      x-scope: any
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Login" }
      responses:
        "200":
          description: The browser is logged in.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Session" }
    delete:
      operationId: logOut
      tags: [access]
      summary: Log a browser out
      x-role: anyone
      x-scope: any
      responses:
        "204": { description: The cookie is no longer valid. }
  /api/v1/login-attempts:
    post:
      operationId: beginLogin
      tags: [access]
      summary: Begin a login with OpenID Connect
      description: The browser keeps `attempt`, visits `url`, and passes the provider's answer to `logIn` within ten minutes.
      x-role: anyone
      x-scope: any
      x-audit: false
      responses:
        "201":
          description: The attempt.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/LoginAttempt" }
  /api/v1/personal-tokens:
    post:
      operationId: createPersonalToken
      tags: [access]
      summary: Create a token with the roles of the person who is logged in
      description: It lasts eight hours. A person's sixth token replaces the oldest. Needs a login with OpenID Connect.
      x-role: viewer
      x-scope: any
      responses:
        "201":
          description: The token. Its value is shown only here.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NewToken" }
  /api/v1/login-codes:
    post:
      operationId: createLoginCode
      tags: [access]
      summary: Create a one-time code for a login
      description: The code logs one browser in as the caller, on this server, within two minutes. Needs a token, not a cookie.
      x-role: viewer
      x-scope: any
      x-audit: false
      responses:
        "201":
          description: The code.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/LoginCode" }
  /api/v1/tokens:
    get:
      operationId: listTokens
      tags: [access]
      summary: List the named tokens
      description: An admin of projects sees the tokens that have roles only in those projects.
      x-role: admin
      x-scope: any
      parameters:
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: The tokens by name, without their values.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TokenPage" }
    post:
      operationId: createToken
      tags: [access]
      summary: Create a named token
      x-role: admin
      x-scope: any
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/TokenRequest" }
      responses:
        "201":
          description: The token. Its value is shown only here.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NewToken" }
  /api/v1/tokens/{name}:
    delete:
      operationId: revokeToken
      tags: [access]
      summary: Revoke a named token
      description: Also ends the logins that were made with it.
      x-role: admin
      x-scope: any
      parameters:
        - name: name
          in: path
          required: true
          schema: { $ref: "#/components/schemas/TokenName" }
      responses:
        "204": { description: The token is revoked. }
  /api/v1/audit:
    get:
      operationId: listAudit
      tags: [access]
      summary: List who changed what
      x-role: viewer
      description: Admins see all entries of the project, and admins of the whole cluster also those of no project. Others see those of the operations that runners may call, without addresses.
      parameters:
        - name: subject
          in: query
          description: Only entries about this run, job, node or other thing.
          schema: { type: string, maxLength: 1000 }
        - name: user
          in: query
          description: Only entries of this user.
          schema: { type: string, maxLength: 100 }
        - $ref: "common.yaml#/components/parameters/Limit"
        - $ref: "common.yaml#/components/parameters/Cursor"
      responses:
        "200":
          description: The entries, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AuditPage" }
  /api/v1/openapi.json:
    get:
      operationId: getOpenApi
      tags: [access]
      summary: Get this document
      x-role: anyone
      x-scope: any
      responses:
        "200":
          description: The OpenAPI document.
          content:
            application/json:
              schema: { type: object }
components:
  schemas:
    Session:
      type: object
      required: [project, person, loggedIn, tokenNeeded, embedded]
      properties:
        user: { type: string, description: "The name of the token; `cluster` for the cluster's token, `anonymous` after the link of an embedded program. Absent if the caller may do nothing." }
        role: { $ref: "common.yaml#/components/schemas/Role" }
        project: { type: string, description: "The project of the request, in which the caller has `role`." }
        clusterRole: { $ref: "common.yaml#/components/schemas/Role" }
        projects: { $ref: "#/components/schemas/ProjectRoles" }
        loginUrl: { type: string, description: The address at which people log in with OpenID Connect. Absent without a provider. }
        person: { type: boolean, description: Whether the caller has logged in that way. }
        loggedIn: { type: boolean, description: Whether the caller has sent a valid token or cookie. }
        tokenNeeded: { type: boolean, description: "Always true: all data needs a token or a login." }
        embedded: { type: boolean, description: Whether the server has no cluster. Operations on nodes and jobs then fail with `NO_CLUSTER`. }
    Login:
      type: object
      description: Exactly one of the properties.
      additionalProperties: false
      minProperties: 1
      maxProperties: 1
      properties:
        token: { type: string, minLength: 1, maxLength: 1000 }
        code: { type: string, minLength: 1, maxLength: 1000 }
        provider:
          type: object
          additionalProperties: false
          required: [attempt, answer]
          properties:
            attempt: { type: string, maxLength: 1000 }
            answer: { type: string, maxLength: 16000, description: The query with which the provider has sent the browser back. }
    LoginAttempt:
      type: object
      required: [url, attempt]
      properties:
        url: { type: string }
        attempt: { type: string }
    ProjectRoles:
      type: object
      description: Roles in single projects, by their names.
      maxProperties: 1000
      additionalProperties: { $ref: "common.yaml#/components/schemas/Role" }
    LoginCode:
      type: object
      required: [code, expiresAt]
      properties:
        code: { type: string }
        expiresAt: { type: string, format: date-time }
    TokenName:
      type: string
      pattern: "^[A-Za-z0-9][A-Za-z0-9._@-]*$"
      minLength: 1
      maxLength: 64
    TokenRequest:
      type: object
      additionalProperties: false
      description: "`role` holds in the whole cluster. A token needs that, or `projects`, or both."
      required: [name]
      properties:
        name: { $ref: "#/components/schemas/TokenName" }
        role: { $ref: "common.yaml#/components/schemas/Role" }
        projects: { $ref: "#/components/schemas/ProjectRoles" }
        lifetimeMillis: { type: integer, format: int64, minimum: 1000, maximum: 315360000000, description: By default the token does not expire. }
    Token:
      type: object
      required: [name, createdAt, createdBy]
      properties:
        name: { type: string }
        role: { $ref: "common.yaml#/components/schemas/Role" }
        projects: { $ref: "#/components/schemas/ProjectRoles" }
        expiresAt: { type: string, format: date-time }
        createdAt: { type: string, format: date-time }
        createdBy: { type: string }
    NewToken:
      type: object
      required: [name, token]
      properties:
        name: { type: string }
        role: { $ref: "common.yaml#/components/schemas/Role" }
        projects: { $ref: "#/components/schemas/ProjectRoles" }
        expiresAt: { type: string, format: date-time }
        token: { type: string }
    TokenPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Token" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
    AuditEntry:
      type: object
      required: [time, user, operation, status]
      properties:
        time: { type: string, format: date-time }
        user: { type: string }
        project: { type: string, description: Absent for a change of the whole cluster. }
        operation: { type: string, description: The `operationId`. }
        subject: { type: string, description: "The run, job, node or other thing that the call was about." }
        from: { type: string, description: "The caller's IP address, or the account that ran a command." }
        status: { type: integer, description: The HTTP status of the answer. }
    AuditPage:
      type: object
      required: [items, total]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/AuditEntry" } }
        total: { $ref: "common.yaml#/components/schemas/Total" }
        nextCursor: { $ref: "common.yaml#/components/schemas/NextCursor" }
