openapi: 3.1.0
info:
  title: The shared memory of a swarm
  version: v1
  description: |
    Entries that all agents of one SwarmCluster share. An entry has a namespace, which partitions keys and nothing more, a key, and a
    value of any type.

    An entry belongs to whoever wrote it first. People may read and write all entries. An agent may read what is shared with it by name or
    with nobody by name, and write what is its own or shared with it by name. What one may not read is 404. What a SwarmMemory says is
    changed there alone.

    Whatever is answered with 429 or 503 was not done and may be sent again after the seconds in Retry-After. After 504 it is not known whether
    it was done.
  license: {name: MIT, identifier: MIT}
servers:
  - url: http://demo-memory-gateway.default.svc:7446
    description: For example; `.status.endpoints.memory` of the SwarmCluster says it.
security:
  - token: []

paths:
  /v1/memory/{namespace}:
    parameters:
      - {$ref: '#/components/parameters/namespace'}
    get:
      operationId: list
      summary: Lists entries, or watches them.
      description: |
        The entries that the caller may read, by key, without their values. With `watch` the answer is a stream of server-sent events: `written`,
        `deleted` and `expired`, each with the entry, from now on or from Last-Event-ID on. An event `resync` says that some were missed; after
        it come all entries that there are, as `written`. An event may come twice.
      parameters:
        - {name: prefix, in: query, description: With which keys begin., schema: {type: string}}
        - {name: tag, in: query, description: One of the tags., schema: {type: string}}
        - {name: type, in: query, description: The type., schema: {type: string}}
        - {name: owner, in: query, description: 'Whose they are: the name of an agent, or what lists say.', schema: {type: string}}
        - {name: limit, in: query, description: Entries on a page., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: cursor, in: query, description: That of the page before., schema: {type: string}}
        - {name: near, in: query, description: 'Words. Lists the entries that are closest in meaning, 10 unless `limit` is given. Needs the neural service.', schema: {type: string}}
        - {name: watch, in: query, allowEmptyValue: true, description: Whether to watch; it needs no value., schema: {type: string}}
        - {name: Last-Event-ID, in: header, description: With `watch` - the last event that was seen; `0` - begin with what there is., schema: {type: string}}
      responses:
        '200':
          description: A page, which may be short or empty although there is another one.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Page'}}
            text/event-stream: {}
        default: {$ref: '#/components/responses/refused'}
  /v1/namespaces:
    get:
      operationId: namespaces
      summary: Lists the namespaces that have entries.
      description: Only people may ask. An answer has up to 100 names, and an empty one is the end.
      parameters:
        - {name: after, in: query, description: The last name of the answer before., schema: {type: string}}
      responses:
        '200':
          description: The names, in order.
          content:
            application/json:
              schema:
                type: object
                required: [namespaces]
                properties:
                  namespaces: {type: array, items: {type: string}}
        default: {$ref: '#/components/responses/refused'}
  /v1/memory/{namespace}/batch:
    parameters:
      - {$ref: '#/components/parameters/namespace'}
    post:
      operationId: batch
      summary: Reads some entries and changes others.
      description: |
        Either all are changed, at once, or none. What is read is what was there at some moment before. A key `batch` may still be read, written
        and deleted, and posted to with `op`. Where the memory is kept by Hazelcast, no more than one entry can be changed - 501.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/Batch'}}
      responses:
        '200':
          description: It is done.
          content:
            application/json: {schema: {$ref: '#/components/schemas/BatchAnswer'}}
        default: {$ref: '#/components/responses/refused'}
  /v1/memory/{namespace}/{key}:
    parameters:
      - {$ref: '#/components/parameters/namespace'}
      - {$ref: '#/components/parameters/key'}
    get:
      operationId: get
      summary: Reads an entry.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/ifNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/entry'}
        '304': {$ref: '#/components/responses/known'}
        default: {$ref: '#/components/responses/refused'}
    head:
      operationId: head
      summary: Reads what is said of an entry.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/ifNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/entry'}
        '304': {$ref: '#/components/responses/known'}
        default: {description: 'As GET, without the body.'}
    put:
      operationId: put
      summary: Writes an entry. What is not said of it stays as it was.
      parameters:
        - name: Swarm-Task
          in: header
          description: |
            The UID of a task. Agents send it with a long result (`results/SHA256`) or a conversation. The entry is then kept for a week, or
            until all of its tasks are deleted.
          schema: {type: string}
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/ifNoneMatch'}
        - {$ref: '#/components/parameters/type'}
        - {$ref: '#/components/parameters/tags'}
        - {$ref: '#/components/parameters/sharedWith'}
        - {$ref: '#/components/parameters/priority'}
        - {$ref: '#/components/parameters/ttl'}
        - {$ref: '#/components/parameters/compression'}
        - {$ref: '#/components/parameters/encryption'}
      requestBody:
        required: true
        description: |
          The value, at most 1 MiB. With a Content-Type of JSON it has to be JSON. Without a Content-Type, or with the one that curl gives to everything, it is JSON if it parses, else
          text.
        content: {'*/*': {}}
      responses:
        '201': {$ref: '#/components/responses/written'}
        '200': {$ref: '#/components/responses/written'}
        default: {$ref: '#/components/responses/refused'}
    patch:
      operationId: merge
      summary: Merges JSON into the value (RFC 7396); where there is none, into nothing.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/ifNoneMatch'}
        - {$ref: '#/components/parameters/type'}
        - {$ref: '#/components/parameters/tags'}
        - {$ref: '#/components/parameters/sharedWith'}
        - {$ref: '#/components/parameters/priority'}
        - {$ref: '#/components/parameters/ttl'}
        - {$ref: '#/components/parameters/compression'}
        - {$ref: '#/components/parameters/encryption'}
      requestBody:
        required: true
        content: {application/merge-patch+json: {}}
      responses:
        '201': {$ref: '#/components/responses/written'}
        '200': {$ref: '#/components/responses/written'}
        default: {$ref: '#/components/responses/refused'}
    post:
      operationId: add
      summary: Adds to the value, without reading it first.
      description: |
        Sent again after 504, it may add twice; If-Match prevents that.
      parameters:
        - name: op
          in: query
          required: true
          description: |
            `increment` - adds a number, without a body 1, to a number, and answers the sum; what is not there is 0. `append` - adds JSON to
            an array, as its last element, and text or bytes to the end of others; what is not there begins so.
          schema: {type: string, enum: [increment, append]}
        - {$ref: '#/components/parameters/ifMatch'}
        - {$ref: '#/components/parameters/ifNoneMatch'}
        - {$ref: '#/components/parameters/type'}
        - {$ref: '#/components/parameters/tags'}
        - {$ref: '#/components/parameters/sharedWith'}
        - {$ref: '#/components/parameters/priority'}
        - {$ref: '#/components/parameters/ttl'}
        - {$ref: '#/components/parameters/compression'}
        - {$ref: '#/components/parameters/encryption'}
      requestBody:
        content: {'*/*': {}}
      responses:
        '201': {$ref: '#/components/responses/written'}
        '200': {$ref: '#/components/responses/written'}
        default: {$ref: '#/components/responses/refused'}
    delete:
      operationId: delete
      summary: Deletes an entry.
      parameters:
        - {$ref: '#/components/parameters/ifMatch'}
      responses:
        '204': {description: It is gone.}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge:
    get:
      operationId: recall
      summary: Finds findings.
      description: The closest ones first, and disputed ones last. Retracted ones are left out.
      parameters:
        - {name: near, in: query, description: 'Words. They are compared with the text of a finding, and with the failure of a lesson. Without them, the newest findings.', schema: {type: string}}
        - {name: lessons, in: query, description: Only lessons., schema: {type: boolean}}
        - {name: script, in: query, description: Only the lessons of the script with this hash., schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 3}}
      responses:
        '200':
          description: The findings, which may be none.
          content:
            application/json:
              schema:
                type: object
                required: [method, findings]
                properties:
                  method: {enum: [meaning, words, newest], description: Without an embedding model, words are compared.}
                  findings: {type: array, items: {$ref: '#/components/schemas/Finding'}}
        default: {$ref: '#/components/responses/refused'}
    post:
      operationId: learn
      summary: Adds a finding.
      description: The caller is its author. If there is one with the same text and failure, another author confirms it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              additionalProperties: false
              properties:
                text: {type: string, description: At most 4 KiB.}
                basedOn: {type: array, maxItems: 16, items: {type: string}, description: Ids of the findings from which it follows.}
                task: {type: string}
                attempt: {type: integer, minimum: 1}
                script: {type: string, description: Makes it a lesson. The first 16 hexadecimal digits of the SHA-256 of the script.}
                failure: {type: string, description: The error that the lesson has overcome.}
                recalled: {type: boolean, description: 'The caller has recalled this text, so it confirms nothing.'}
      responses:
        '200': {$ref: '#/components/responses/finding'}
        '201': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge/{id}:
    parameters:
      - {$ref: '#/components/parameters/finding'}
    get:
      operationId: getFinding
      summary: Reads a finding.
      responses:
        '200': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge/{id}/confirm:
    parameters:
      - {$ref: '#/components/parameters/finding'}
    post:
      operationId: confirm
      summary: Confirms a finding.
      description: An agent cannot confirm its own.
      requestBody: {$ref: '#/components/requestBodies/review'}
      responses:
        '200': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge/{id}/dispute:
    parameters:
      - {$ref: '#/components/parameters/finding'}
    post:
      operationId: dispute
      summary: Disputes a finding.
      description: It needs a reason.
      requestBody: {$ref: '#/components/requestBodies/review'}
      responses:
        '200': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge/{id}/retract:
    parameters:
      - {$ref: '#/components/parameters/finding'}
    post:
      operationId: retract
      summary: Retracts a finding.
      description: Only its author and people may.
      requestBody: {$ref: '#/components/requestBodies/review'}
      responses:
        '200': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/knowledge/{id}/vote:
    parameters:
      - {$ref: '#/components/parameters/finding'}
    post:
      operationId: vote
      summary: Lets the agents vote on a finding.
      description: Approved confirms it, and Rejected disputes it.
      responses:
        '200': {$ref: '#/components/responses/finding'}
        default: {$ref: '#/components/responses/refused'}
  /v1/artifacts/{task}:
    parameters:
      - {$ref: '#/components/parameters/task'}
    get:
      operationId: archives
      summary: Lists the artifacts of a task.
      description: Each step that has produced files has one zip file, in parts. They are listed in the order in which they were stored. A lost one is listed too, and its parts are answered with 404.
      parameters:
        - {name: of, in: query, description: 'Only the archives of these subtasks, separated by commas.', schema: {type: string}}
        - {name: changes, in: query, description: "Lists the steps' changes instead. Each has the old files below a/, and the new ones below b/.", schema: {type: boolean}}
        - {name: outvoted, in: query, description: "With changes, also lists those of the candidates that have lost.", schema: {type: boolean}}
      responses:
        '200':
          description: The archives. The list is empty for an unknown task.
          content:
            application/json:
              schema:
                type: object
                required: [archives]
                properties:
                  archives:
                    type: array
                    items:
                      type: object
                      required: [step, attempt, parts, bytes]
                      properties:
                        step: {type: string}
                        attempt: {type: integer}
                        parts: {type: integer}
                        bytes: {type: integer}
                        digest: {type: [string, 'null'], description: 'The SHA-256 of the zip file, if the ledger has recorded it.'}
                        label: {type: [string, 'null'], description: Names the step for people.}
        default: {$ref: '#/components/responses/refused'}
  /v1/artifacts/{task}/{step}/{attempt}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {$ref: '#/components/parameters/step'}
      - {$ref: '#/components/parameters/attempt'}
    put:
      operationId: completeArchive
      summary: Lists an archive whose parts are all stored, instead of that of an earlier attempt. Agents call this.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [parts, lastPartBytes]
              properties:
                parts: {type: integer, minimum: 0, description: With 0 the step has produced nothing.}
                lastPartBytes: {type: integer, minimum: 0, maximum: 1048576}
      responses:
        '204':
          description: It is listed.
          headers:
            Swarm-Warning: {description: Says that the memory has no persistence., schema: {type: string}}
        default: {$ref: '#/components/responses/refused'}
  /v1/artifacts/{task}/{step}/{attempt}/{part}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {$ref: '#/components/parameters/step'}
      - {$ref: '#/components/parameters/attempt'}
      - {name: part, in: path, required: true, description: Counted from 0., schema: {type: integer, minimum: 0}}
    get:
      operationId: readPart
      summary: Reads a part of an archive. All parts together are a zip file.
      responses:
        '200': {description: Up to 1 MiB., content: {application/octet-stream: {}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: writePart
      summary: Stores a part of an archive. Agents call this.
      requestBody: {required: true, content: {application/octet-stream: {}}}
      responses:
        '204': {description: It is stored.}
        default: {$ref: '#/components/responses/refused'}
  /v1/uploads:
    get:
      operationId: readFileSpace
      summary: Says where the files of tasks are kept, and how much room there is. A figure without a limit is 2^63 - 1.
      responses:
        '200':
          description: The figures, in bytes.
          content:
            application/json:
              schema:
                type: object
                required: [store, usedBytes, limitBytes, roomBytes, maxUploadBytes]
                properties:
                  store: {type: string, description: 'memory, folder or s3.'}
                  usedBytes: {type: integer, format: int64}
                  limitBytes: {type: integer, format: int64}
                  roomBytes: {type: integer, format: int64, description: 'What fits now, before anything gives way.'}
                  maxUploadBytes: {type: integer, format: int64, description: The largest upload that can ever fit.}
        default: {$ref: '#/components/responses/refused'}
  /v1/uploads/{upload}:
    parameters:
      - {name: upload, in: path, required: true, description: The digest of the zip file., schema: {type: string, pattern: '^sha256:[0-9a-f]{64}$'}}
      - name: Swarm-Claim
        in: header
        description: An id of the client, so that each of several clients gets a claim of its own. With `none`, a GET claims nothing.
        schema: {type: string, pattern: '^[a-z0-9][a-z0-9.-]{0,99}$'}
    get:
      operationId: findUpload
      summary: Says whether a zip file for the inputs of tasks is stored, and claims it. It then stays until a task names it, or for 15 minutes.
      responses:
        '200':
          description: It is whole.
          content: {application/json: {schema: {type: object, required: [parts, bytes], properties: {parts: {type: integer}, bytes: {type: integer}}}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: completeUpload
      summary: Completes an upload whose parts are all stored.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [parts, lastPartBytes]
              properties: {parts: {type: integer, minimum: 1}, lastPartBytes: {type: integer, minimum: 1, maximum: 1048576}}
      responses:
        '204': {description: Tasks can use it.}
        default: {$ref: '#/components/responses/refused'}
  /v1/uploads/{upload}/{part}:
    parameters:
      - {name: upload, in: path, required: true, description: The digest of the zip file., schema: {type: string, pattern: '^sha256:[0-9a-f]{64}$'}}
      - {name: part, in: path, required: true, description: Counted from 0., schema: {type: integer, minimum: 0}}
    get:
      operationId: readUploadPart
      summary: Reads a part of an upload.
      responses:
        '200': {description: Up to 1 MiB., content: {application/octet-stream: {}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: writeUploadPart
      summary: Stores a part of an upload. All parts but the last have 1 MiB.
      requestBody: {required: true, content: {application/octet-stream: {}}}
      responses:
        '204': {description: It is stored.}
        default: {$ref: '#/components/responses/refused'}
  /v1/pins/{task}/{name}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {name: name, in: path, required: true, description: The index of an input., schema: {type: string}}
    get:
      operationId: readPin
      summary: Reads the commit of a task's git input, or its ConfigMap as a zip file.
      responses:
        '200': {description: What its first step has found., content: {application/octet-stream: {}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: writePin
      summary: Stores that value unless another step has done so. Agents call this.
      requestBody: {required: true, content: {application/octet-stream: {}}}
      responses:
        '200': {description: The value that counts., content: {application/octet-stream: {}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/logs/{task}/{step}/{attempt}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {$ref: '#/components/parameters/step'}
      - {$ref: '#/components/parameters/attempt'}
    put:
      operationId: writeLog
      summary: Stores or replaces the output of an attempt, up to 1 MiB. Agents call this.
      description: Only the first writer may replace it. It is kept for a week at most, and is read through the API for tasks.
      requestBody: {content: {text/plain: {}}}
      responses:
        '204': {description: It is stored.}
        default: {$ref: '#/components/responses/refused'}
  /v1/texts/{task}/{content}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {name: content, in: path, required: true, description: The SHA-256 of the item., schema: {type: string}}
    put:
      operationId: writeText
      summary: Stores the text of an item, up to 32 KiB, so that corrections can learn from it. Agents call this.
      description: An existing text is replaced only by one that adds pages to it, and only if it has a blank page or only very short pages. It is deleted with its last task, and people read it in the namespace swarm.texts.
      requestBody: {content: {text/plain: {}}}
      responses:
        '204': {description: The item has a text.}
        default: {$ref: '#/components/responses/refused'}
  /v1/readings/{task}/{content}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {name: content, in: path, required: true, description: A SHA-256 of the document and the version of its reader., schema: {type: string}}
    get:
      operationId: readReading
      summary: Returns the kept text of a document, or the places of an answer's values in it. Agents call this.
      responses:
        '200': {description: What an agent has stored., content: {application/json: {}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: writeReading
      summary: Keeps such a reading until its task is deleted. Agents call this.
      description: An existing reading is not replaced. People read and delete it in the namespace swarm.texts.
      requestBody: {content: {application/json: {}}}
      responses:
        '204': {description: The key has a reading.}
        default: {$ref: '#/components/responses/refused'}
  /v1/recognitions/{task}/{content}:
    parameters:
      - {$ref: '#/components/parameters/task'}
      - {name: content, in: path, required: true, description: A SHA-256 of the picture and the version of its reader., schema: {type: string}}
    get:
      operationId: readRecognition
      summary: Returns the kept recognition of a picture, and renews its expiry. Agents call this.
      responses:
        '200': {description: What the neural service has answered., content: {application/json: {}}}
        default: {$ref: '#/components/responses/refused'}
    put:
      operationId: writeRecognition
      summary: Keeps the recognition of a picture for 100 days after its last use. Agents call this.
      description: An existing recognition is not replaced. People read and delete it in the namespace swarm.reuse.
      requestBody: {content: {application/json: {}}}
      responses:
        '204': {description: The picture has a recognition.}
        default: {$ref: '#/components/responses/refused'}
  /v1/agent-batch:
    post:
      operationId: agentBatch
      summary: Takes up to 64 requests of an agent at once. Agents call this.
      description: |
        The requests read entries, readings and recognitions, or store the data of tasks. Each has the rights and the status that it has by itself. The bodies are the
        messages DataRequests and DataReplies of `swarm.memory.v1`.
      requestBody: {content: {application/x-protobuf: {}}}
      responses:
        '200': {description: A reply for each request., content: {application/x-protobuf: {}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/openapi.yaml:
    get:
      operationId: description
      summary: This document.
      security: []
      responses:
        '200': {description: This document., content: {application/yaml: {}}}

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: A person's token is what `swarm token` prints; an agent shows that of its pod.
  requestBodies:
    review:
      content:
        application/json:
          schema: {type: object, additionalProperties: false, properties: {reason: {type: string, maxLength: 500}}}
  parameters:
    task: {name: task, in: path, required: true, description: The UID of a task., schema: {type: string}}
    step: {name: step, in: path, required: true, description: '`task`, `sub.NAME`, or with the number of an item `sub.NAME.3`.', schema: {type: string}}
    attempt: {name: attempt, in: path, required: true, description: Of that step., schema: {type: integer, minimum: 0}}
    finding: {name: id, in: path, required: true, schema: {type: string}}
    namespace:
      name: namespace
      in: path
      required: true
      schema: {type: string, pattern: '^[A-Za-z0-9]([-A-Za-z0-9._]{0,61}[A-Za-z0-9])?$'}
    key:
      name: key
      in: path
      required: true
      description: |
        At most 512 bytes of UTF-8, percent-encoded. It may hold slashes, encoded or not, but no empty, `.` or `..` segment between them,
        and no control character.
      schema: {type: string}
    ifMatch:
      name: If-Match
      in: header
      description: Only if the entry is there in one of these versions; `*` - in any.
      schema: {type: string}
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: Only if the entry is not there in one of these versions; `*` - only if there is none.
      schema: {type: string}
    type:
      name: Swarm-Type
      in: header
      description: What kind of entry it is, for example knowledge.
      schema: {type: string, maxLength: 63}
    tags:
      name: Swarm-Tags
      in: header
      description: |
        Words, separated by commas; at most 64. In UTF-8, or percent-encoded behind `UTF-8''` (RFC 8187).
      schema: {type: string}
    sharedWith:
      name: Swarm-Shared-With
      in: header
      description: Agents that may read and write it, separated by commas, by full name or `<type>-<n>`, or `*` for all. Empty - all agents may read it.
      schema: {type: string}
    priority:
      name: Swarm-Priority
      in: header
      description: How long it stays in a full cache; from 90 on it leaves last. Default 50.
      schema: {type: integer, minimum: 0, maximum: 100}
    compression:
      name: Swarm-Compression
      in: header
      description: Whether the value is compressed where it is kept and that helps. Never said - as spec.memory.compression has it.
      schema: {$ref: '#/components/schemas/Flag'}
    encryption:
      name: Swarm-Encryption
      in: header
      description: Whether the value is encrypted where it is kept.
      schema: {$ref: '#/components/schemas/Flag'}
    ttl:
      name: Swarm-Ttl
      in: header
      description: How long it is kept from now on, in seconds or as a duration such as 24h. 0 - for ever.
      schema: {type: string, pattern: '^([0-9]+|([0-9]+(ms|s|m|h|d))+)$'}
  headers:
    version: {description: The version of the entry. It changes with every write., schema: {type: string, pattern: '^"[0-9]+"$'}}
    storedSize: {description: Bytes that the entry takes., schema: {type: string, pattern: '^[0-9]+$'}}
  responses:
    finding:
      description: The finding as it is now.
      content:
        application/json: {schema: {$ref: '#/components/schemas/Finding'}}
    entry:
      description: The value, and what is said of it.
      headers:
        ETag: {$ref: '#/components/headers/version'}
        Swarm-Stored-Size: {$ref: '#/components/headers/storedSize'}
        Swarm-Type: {description: What kind of entry it is., schema: {type: string}}
        Swarm-Tags: {description: 'Words, separated by commas.', schema: {type: string}}
        Swarm-Shared-With: {description: 'Agents, separated by commas. Absent - all may read it.', schema: {type: string}}
        Swarm-Priority: {description: 'Absent - 50.', schema: {type: string, pattern: '^[0-9]+$'}}
        Swarm-Compression: {description: Whether the value is to be compressed. Absent - nobody has said., schema: {$ref: '#/components/schemas/Flag'}}
        Swarm-Encryption: {description: The value is encrypted where it is kept. Absent - it is not., schema: {$ref: '#/components/schemas/Flag'}}
        Swarm-Ttl: {description: 'Seconds that are left. Absent - it stays.', schema: {type: string, pattern: '^[0-9]+$'}}
      content: {'*/*': {}}
    known:
      description: The reader has this version.
      headers: {ETag: {$ref: '#/components/headers/version'}}
    written:
      description: It is written. 201 - there was none before.
      headers:
        ETag: {$ref: '#/components/headers/version'}
        Swarm-Stored-Size: {$ref: '#/components/headers/storedSize'}
    refused:
      description: |
        400 what was asked makes no sense, 401 no valid token, 403 not yours, 404 not there, 405 not known, 408 the value did not come in
        time, 409 a SwarmMemory says what the entry is, or its value cannot be read any more, 412 the entry is in another version, 413 the
        value is too long, 429 an agent asks too often, 501 what keeps the entries cannot do it, 503 not at the moment, 504 not known whether it was done, 507 the memory
        is full, or the agent's share of it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Finding:
      type: object
      required: [id, status, text, lesson, author, basedOn, reviews, created]
      properties:
        id: {type: string}
        status: {enum: [claim, confirmed, disputed, retracted]}
        reason: {type: string, description: Of the review that decides the status.}
        score: {type: number, description: 'In a search: 1 for the same meaning.'}
        text: {type: string}
        lesson: {type: boolean}
        failure: {type: string}
        author: {type: string}
        task: {type: string}
        attempt: {type: integer}
        basedOn: {type: array, items: {type: string}}
        reviews:
          type: array
          items:
            type: object
            properties:
              by: {type: string, description: 'An account, or `vote`.'}
              verdict: {enum: [confirmed, disputed, retracted]}
              reason: {type: string}
              at: {type: string, format: date-time}
        decision: {type: string, description: The id of an open vote on it.}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
    Flag: {type: string, enum: ['true', 'false']}
    Entry:
      description: An entry, in a list without its value.
      type: object
      additionalProperties: false
      required: [key, version, contentType, owner, priority, created, updated, storedSize]
      properties:
        key: {type: string}
        version: {type: string, description: 'As its ETag, without quotes.'}
        contentType: {type: string}
        owner: {type: string, description: 'Who wrote it first, for example agent/demo-coder-0.'}
        type: {type: string}
        tags: {type: array, items: {type: string}}
        sharedWith: {type: array, items: {type: string}}
        priority: {type: integer}
        compression: {type: boolean, description: Absent - nobody has said.}
        encryption: {type: boolean}
        created: {type: string, format: date-time}
        updated: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        storedSize: {type: integer}
        score: {type: number, description: With `near` - how close it is in meaning; at most 1.}
        value: {description: The value if it is JSON.}
        text: {type: string, description: The value if it is text.}
        base64: {type: string, description: The value if it is neither.}
    Page:
      type: object
      additionalProperties: false
      required: [entries]
      properties:
        entries: {type: array, items: {$ref: '#/components/schemas/Entry'}}
        cursor: {type: string, description: For the next page. Absent - this is the last one.}
    Batch:
      description: At most 64 entries.
      type: object
      additionalProperties: false
      properties:
        get: {type: array, description: Keys of entries to read., items: {type: string}}
        delete: {type: array, description: Keys of entries to delete; they have to be there., items: {type: string}}
        put:
          type: object
          description: Entries to write, by key. What is not said of them stays as it was.
          additionalProperties:
            type: object
            additionalProperties: false
            oneOf: [{required: [value]}, {required: [text]}, {required: [base64]}]
            properties:
              value: {description: A value that is JSON.}
              text: {type: string}
              base64: {type: string}
              contentType: {type: string}
              type: {type: string}
              ttl: {type: string}
              tags: {type: array, items: {type: string}}
              sharedWith: {type: array, items: {type: string}}
              priority: {type: integer, minimum: 0, maximum: 100}
              compression: {type: boolean}
              encryption: {type: boolean}
              version: {type: string, description: 'In which the entry has to be; 0 - it has to be not there.'}
    BatchAnswer:
      type: object
      additionalProperties: false
      required: [entries, written]
      properties:
        entries:
          type: object
          description: Those that were to be read and are there, by key, with their values.
          additionalProperties: {$ref: '#/components/schemas/Entry'}
        written: {type: object, description: 'Versions of what was written, by key.', additionalProperties: {type: string}}
    Problem:
      description: What is wrong, as RFC 9457 has it.
      type: object
      additionalProperties: false
      required: [type, status, detail, code]
      properties:
        type: {type: string, format: uri}
        status: {type: integer, minimum: 400, maximum: 599}
        detail: {type: string, description: A sentence for people.}
        code: {type: string, description: A word for programs., examples: [NotShared]}
