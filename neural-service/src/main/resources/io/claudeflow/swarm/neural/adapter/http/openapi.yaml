openapi: 3.1.0
info:
  title: The swarm's models
  version: '1'
  description: >-
    The paths below /v2 are those of the Open Inference Protocol: /v2, /v2/health/live, /v2/health/ready, and
    /v2/models/{name}[/versions/{version}] with /ready and /infer. With acceleration wasm-simd, /browser is a page that runs models.
    Tensors are of BOOL, UINT8, INT8, INT16, INT32, INT64, FP16, FP32, FP64 or BYTES, whose elements are strings. Their `data` is a flat
    list, or nested lists that agree with `shape`. `null` is a missing floating-point value, for models with trees or an imputer.
    The extension binary_tensor_data is supported.
    Each request may have a query parameter `timeout` of up to 5m; the default is 30s.
security: [{token: []}]
paths:
  /v1/patterns:
    post:
      summary: Find anomalies, trend, season and change points
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Series'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Patterns'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/forecasts:
    post:
      summary: Forecast a series
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/ForecastRequest'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Forecast'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/assignments:
    post:
      summary: Plan who does what
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/PlanRequest'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Plan'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/embeddings:
    post:
      summary: Turn texts into vectors, in the shapes of OpenAI's API
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/EmbeddingRequest'}}}}
      responses:
        '200': {description: Done}
        default: {$ref: '#/components/responses/refused'}
  /v1/recognitions:
    post:
      summary: Read the text in a picture
      description: >-
        The picture has up to 32 MiB, 110 million pixels and 20,000 pixels a side. The codes of refusals include UnreadablePicture (422),
        ModelLoading (503) while a model is being fetched, ModelNotLoaded (409) if it cannot be fetched, and Exhausted (429).
      requestBody: {required: true, content: {image/jpeg: {}, image/png: {}, image/gif: {}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Recognition'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models:
    get:
      summary: List the models that the caller may use
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Models'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}:
    parameters: [{$ref: '#/components/parameters/name'}]
    get:
      summary: Describe a model
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
    delete:
      summary: Delete all its versions (people only)
      responses:
        '200': {description: Done}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/versions:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Add an ONNX file of up to 16 MiB (people only)
      description: The file has to contain its weights. The maps of a classifier's ZipMap are served as a tensor FP32[rows, classes].
      parameters:
        - {name: type, in: query, description: Of a new model., schema: {type: string}}
        - {name: percent, in: query, description: Its share of the requests., schema: {type: integer, minimum: 0, maximum: 100, default: 100}}
      requestBody: {required: true, content: {application/octet-stream: {}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/versions/{version}/file:
    parameters: [{$ref: '#/components/parameters/name'}, {$ref: '#/components/parameters/version'}]
    get:
      summary: Read the ONNX file (with acceleration wasm-simd)
      responses:
        '200': {description: Done}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/rollback:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Send all requests to another version (people only)
      parameters:
        - {name: to, in: query, description: By default the previous one., schema: {type: integer}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/sync:
    get:
      summary: The last rounds of synchronisation, and a digest of the versions of each replica that answers (people only)
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Sync'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/samples:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Add samples for the next round
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Samples'}}}}
      responses:
        '200': {description: They are on this replica's volume}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/training:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Start a training (people only)
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/TrainingRequest'}}}}
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/training/pause:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Pause it (people only)
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
  /v1/models/{name}/training/resume:
    parameters: [{$ref: '#/components/parameters/name'}]
    post:
      summary: Resume it (people only)
      responses:
        '200': {description: Done, content: {application/json: {schema: {$ref: '#/components/schemas/Model'}}}}
        default: {$ref: '#/components/responses/refused'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  parameters:
    name: {name: name, in: path, required: true, schema: {type: string}}
    version: {name: version, in: path, required: true, schema: {type: integer}}
  responses:
    refused: {description: Problem details (RFC 9457) with a stable `code`., content: {application/problem+json: {}}}
  schemas:
    Series:
      type: object
      properties:
        model: {type: string}
        series: {type: array, minItems: 8, maxItems: 100000, items: {type: number}}
        metric: {enum: [queued, running, agents], description: Instead of `series`.}
        sensitivity: {type: number, minimum: 0.1, maximum: 10, default: 1, description: "With 2, half the deviation is an anomaly."}
    ForecastRequest:
      type: object
      required: [horizon]
      properties:
        model: {type: string}
        series: {type: array, minItems: 8, maxItems: 100000, items: {type: number}}
        metric: {enum: [queued, running, agents], description: Instead of `series`.}
        horizon: {type: integer, minimum: 1, maximum: 1024}
        quantiles: {type: array, maxItems: 21, default: [0.1, 0.5, 0.9], items: {type: number, minimum: 0.01, maximum: 0.99}}
        season: {type: integer, minimum: 1, description: Its length in steps; 1 for none. By default it is detected.}
    Patterns:
      type: object
      properties:
        model: {type: string}
        version: {type: integer}
        anomalies: {type: array, items: {$ref: '#/components/schemas/Anomaly'}}
        trend: {type: number}
        season: {type: integer}
        changePoints: {type: array, items: {type: integer}}
    Anomaly:
      type: object
      properties:
        index: {type: integer}
        value: {type: number}
        expected: {type: number}
        score: {type: number}
    Forecast:
      type: object
      properties:
        model: {type: string}
        version: {type: integer}
        quantiles: {type: object, additionalProperties: {type: array, items: {type: number}}}
        method: {type: string, description: The method with the largest weight.}
        weights: {type: object, description: The share of each method in the median., additionalProperties: {type: number}}
        season: {type: integer}
    Task:
      type: object
      properties:
        name: {type: string}
        type: {type: string}
        size: {type: number, default: 1}
    Agent:
      type: object
      required: [name]
      properties:
        name: {type: string}
        type: {type: string}
        load: {type: number, default: 0}
    PlanRequest:
      type: object
      required: [tasks, agents]
      properties:
        model: {type: string}
        tasks: {type: array, maxItems: 256, items: {$ref: '#/components/schemas/Task'}}
        agents: {type: array, minItems: 1, maxItems: 256, items: {$ref: '#/components/schemas/Agent'}}
    Plan:
      type: object
      properties:
        model: {type: string}
        version: {type: integer}
        assignments: {type: array, items: {$ref: '#/components/schemas/Assignment'}}
    Assignment:
      type: object
      properties:
        task: {type: string}
        agent: {type: string}
        seconds: {type: number}
    EmbeddingRequest:
      type: object
      required: [input]
      properties:
        model: {type: string}
        input: {oneOf: [{type: string}, {type: array, maxItems: 256, items: {type: string}}]}
        encoding_format: {enum: [float, base64]}
        dimensions: {type: integer, minimum: 1, description: At most the length of the model's vectors.}
    Recognition:
      type: object
      description: Sizes and points are in pixels of the picture as it is stored, whatever orientation its metadata states.
      properties:
        model: {type: string}
        width: {type: integer}
        height: {type: integer}
        rotation: {enum: [0, 90, 180, 270], description: The clockwise turn in degrees that makes the picture upright.}
        legibility: {enum: [LEGIBLE, BLANK, ILLEGIBLE], description: ILLEGIBLE means an unknown script or a poor picture.}
        text: {type: string, description: The lines from top to bottom. Two spaces separate pieces that stand far apart.}
        pieces: {type: array, items: {$ref: '#/components/schemas/Piece'}}
    Piece:
      type: object
      properties:
        text: {type: string}
        confidence: {type: number}
        line: {type: integer, description: The index of the piece's line in the text.}
        column: {type: integer, description: The index of the piece's first UTF-16 code unit in that line.}
        box:
          type: array
          description: The four corners, clockwise from the top left of the upright text.
          items: {type: object, properties: {x: {type: integer}, y: {type: integer}}}
    TrainingRequest:
      type: object
      properties:
        series: {oneOf: [{type: array, items: {type: number}}, {type: array, items: {type: array, items: {type: number}}}]}
        metric: {enum: [queued, running, agents], description: Instead of `series`.}
        outcomes: {type: array, minItems: 40, description: Instead of `series`., items: {$ref: '#/components/schemas/Outcome'}}
        window: {type: integer}
        horizon: {type: integer}
        epochs: {type: integer, minimum: 0, maximum: 1000, default: 10}
    Outcome:
      type: object
      required: [task, agent, seconds]
      properties:
        task: {$ref: '#/components/schemas/Task'}
        agent: {$ref: '#/components/schemas/Agent'}
        seconds: {type: number}
    Models:
      type: object
      properties:
        models: {type: array, items: {$ref: '#/components/schemas/Model'}}
        object: {const: list}
        data: {type: array, description: The same models for OpenAI's clients., items: {type: object}}
    Model:
      type: object
      properties:
        name: {type: string}
        type: {type: string}
        path: {type: string}
        agents: {type: array, description: Empty - all., items: {type: string}}
        state: {enum: [OnDemand, Loading, Ready, Failed]}
        problem: {type: string}
        versions: {type: array, items: {$ref: '#/components/schemas/Version'}}
        training: {$ref: '#/components/schemas/Training'}
    Version:
      type: object
      properties:
        number: {type: integer}
        percent: {type: integer}
        sha256: {type: string, description: 'Of the stored file, which differs from the given one if that was converted, as for a ZipMap or weights in other files.'}
        origin: {type: string}
        created: {type: string, format: date-time}
        signature: {type: object}
        comparison: {$ref: '#/components/schemas/Comparison'}
    Training:
      type: object
      properties:
        state: {enum: [Running, Paused, Promoted, Rejected, Failed]}
        epoch: {type: integer}
        epochs: {type: integer}
        validationError: {type: number}
        comparison: {$ref: '#/components/schemas/Comparison'}
        problem: {type: string}
    Comparison:
      type: object
      properties:
        samples: {type: integer}
        error: {type: number}
        servingVersion: {type: integer}
        servingError: {type: number}
    Samples:
      type: object
      properties:
        series: {$ref: '#/components/schemas/TrainingRequest/properties/series'}
        outcomes: {type: array, minItems: 1, description: Instead of `series`., items: {$ref: '#/components/schemas/Outcome'}}
    Sync:
      type: object
      properties:
        replicas: {type: array, items: {type: object, properties: {ordinal: {type: integer}, digest: {type: string}}}}
        rounds: {type: array, items: {$ref: '#/components/schemas/Round'}}
    Round:
      type: object
      properties:
        number: {type: integer}
        model: {type: string}
        state: {enum: [Open, Promoted, Rejected, Failed]}
        contributors: {type: array, items: {type: integer}}
        refused: {type: object, additionalProperties: {enum: [Late, Stale, Invalid, Foreign]}}
        comparison: {$ref: '#/components/schemas/Comparison'}
        version: {type: integer}
        sha256: {type: string}
