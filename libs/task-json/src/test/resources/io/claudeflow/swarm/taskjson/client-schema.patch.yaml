# How the task of a client differs from the spec in the SwarmTask's CRD, as a JSON merge patch (RFC 7396). Limits belong in the CRD's type.
# TaskSource lists the fields that clients lack. A default here is only documentation.
description: >-
  The fields and limits are those of a SwarmTask's spec. All subtasks together have at most 10,000 runs and 1 MiB of items; all other text
  together has at most 256 Ki characters.
anyOf:
  - required: [task]
  - required: [subtasks]
    properties: {subtasks: {minItems: 1}}
properties:
  requestId:
    type: string
    pattern: '^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$'
    description: "A UUID in lower case, new for each task. The task's uid is this with .1 behind it. Default: the server makes one."
  name: {type: string, minLength: 1, maxLength: 253, description: "For people and metrics. Default: task."}
  executor: {enum: [shell, llm], description: "shell runs a script, and llm gives a prompt to a language model."}
  strategy: {default: parallel, description: "How its parts are done. The strategy of the SwarmCluster does not apply."}
  # The hive-mind checks these rules together with those of the SwarmCluster.
  consensus: {properties: null, description: "As spec.consensus of a SwarmTask. The SwarmCluster has the defaults."}
  # JSON Schema has no type for "integer or string".
  parameters: {additionalProperties: {type: [string, integer]}}
  priority:
    anyOf: null
    minimum: null
    maximum: null
    pattern: null
    default: 50
    oneOf:
      - {type: integer, minimum: 0, maximum: 100}
      - {enum: [low, medium, high, critical]}
      - {type: string, pattern: '^(100|[0-9]{1,2})$'}
  startTimeout: {default: 60s}
  resume: {default: false}
  failFast: {default: true}
  agentSelector: {title: AgentSelector}
  budget: {title: Budget, properties: {turns: {default: 40}}}
  retries: {title: Retries, properties: {limit: {default: 3}, backoff: {default: 1s}, onLost: {default: retry}}}
  checkpoint:
    title: CheckpointOptions
    description: Checkpoints of a running attempt.
    properties:
      interval: {default: 5s}
      path: {pattern: '^/', description: "Absolute path whose files are kept and restored, for example /checkpoint."}
  inputs:
    items:
      title: Input
  environment:
    description: Environment variables.
    items:
      title: Variable
      properties: {value: {default: ''}}
  subtasks:
    items:
      title: NewSubtask
      properties: {executor: {enum: [shell, llm]}, optional: {default: false}, items: {items: {type: [string, integer]}}}
