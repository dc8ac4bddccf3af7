asyncapi: 3.0.0
info:
  title: The event bus of a swarm
  version: v1
  description: |
    The addresses that clients of Vert.x' event-bus bridge protocol can use. The operations are written from the swarm's side: it sends what a
    client registers for, and receives what a client sends or publishes.

    A connection has to show a token within 5 s, as the header `Authorization: Bearer TOKEN` of any frame. It counts for the later frames too.
    A request has the body, the rights and the reply of the HTTP endpoint that its channel names. The parameters of that endpoint's path, and
    `wait`, are fields of the body. A failure is a frame of the type `err`, whose `failureCode` is the HTTP status.
  license: {name: MIT}
defaultContentType: application/json
servers:
  sockjs: {host: "CLUSTER-hivemind:7443", pathname: /eventbus, protocol: https, description: SockJS over a WebSocket.}
  websocket: {host: "CLUSTER-hivemind:7443", pathname: /eventbus/websocket, protocol: wss, description: One JSON frame in each text message.}
  tcp: {host: "CLUSTER-hivemind:7449", protocol: tcp, description: With TLS; only with spec.network.tcpBridge.}
channels:
  events:
    address: "swarm.events"
    description: "All events."
    messages: {event: {$ref: '#/components/messages/event'}}
  tasks:
    address: "swarm.tasks"
    description: "Events of tasks and their steps."
    messages: {event: {$ref: '#/components/messages/event'}}
  decisions:
    address: "swarm.decisions"
    description: "Events of decisions."
    messages: {event: {$ref: '#/components/messages/event'}}
  agents:
    address: "swarm.agents"
    description: "Events of agents and the topology."
    messages: {event: {$ref: '#/components/messages/event'}}
  memory:
    address: "swarm.memory.{namespace}"
    description: "Changes of the entries in a namespace of the shared memory."
    parameters: {namespace: {}}
    messages: {change: {$ref: '#/components/messages/change'}}
  topic:
    address: "app.{topic}"
    description: "A topic of your own. Its messages reach those who are registered at that moment, on any replica."
    parameters: {topic: {}}
    messages: {own: {$ref: '#/components/messages/own'}}
  login:
    address: "swarm.login"
    description: "Shows a token and nothing else, for clients that cannot send headers when they register. The reply has the account."
    messages: {request: {$ref: '#/components/messages/request'}}
  submitTask:
    address: "swarm.tasks.submit"
    description: "As POST /v1/tasks of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  listTasks:
    address: "swarm.tasks.list"
    description: "As GET /v1/tasks of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  readTask:
    address: "swarm.tasks.read"
    description: "As GET /v1/tasks/{uid} of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  changeTask:
    address: "swarm.tasks.change"
    description: "As PATCH /v1/tasks/{uid} of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  cancelTask:
    address: "swarm.tasks.cancel"
    description: "As POST /v1/tasks/{uid}/cancel of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  propose:
    address: "swarm.decisions.propose"
    description: "As POST /v1/decisions of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  readDecision:
    address: "swarm.decisions.read"
    description: "As GET /v1/decisions/{id} of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  vote:
    address: "swarm.decisions.vote"
    description: "As POST /v1/decisions/{id}/ballots of the hive-mind."
    messages: {request: {$ref: '#/components/messages/request'}}
  messageAgent:
    address: "swarm.agents.{name}"
    description: "As POST /v1/agents/{name}/messages of the hive-mind."
    parameters: {name: {}}
    messages: {request: {$ref: '#/components/messages/request'}}
  infer:
    address: "swarm.models.infer"
    description: "As POST /v2/models/{model}/infer of the neural service."
    messages: {request: {$ref: '#/components/messages/request'}}
  forecast:
    address: "swarm.models.forecast"
    description: "As POST /v1/forecasts of the neural service."
    messages: {request: {$ref: '#/components/messages/request'}}
  patterns:
    address: "swarm.models.patterns"
    description: "As POST /v1/patterns of the neural service."
    messages: {request: {$ref: '#/components/messages/request'}}
  assign:
    address: "swarm.models.assign"
    description: "As POST /v1/assignments of the neural service."
    messages: {request: {$ref: '#/components/messages/request'}}
  embed:
    address: "swarm.models.embed"
    description: "As POST /v1/embeddings of the neural service."
    messages: {request: {$ref: '#/components/messages/request'}}
  reply:
    address: null
    description: The replyAddress of the request's frame.
    messages: {reply: {$ref: '#/components/messages/reply'}}
operations:
  events: {action: send, channel: {$ref: '#/channels/events'}}
  tasks: {action: send, channel: {$ref: '#/channels/tasks'}}
  decisions: {action: send, channel: {$ref: '#/channels/decisions'}}
  agents: {action: send, channel: {$ref: '#/channels/agents'}}
  memory: {action: send, channel: {$ref: '#/channels/memory'}}
  topic: {action: send, channel: {$ref: '#/channels/topic'}}
  publish: {action: receive, channel: {$ref: '#/channels/topic'}}
  login: {action: receive, channel: {$ref: '#/channels/login'}, reply: {channel: {$ref: '#/channels/reply'}}}
  submitTask: {action: receive, channel: {$ref: '#/channels/submitTask'}, reply: {channel: {$ref: '#/channels/reply'}}}
  listTasks: {action: receive, channel: {$ref: '#/channels/listTasks'}, reply: {channel: {$ref: '#/channels/reply'}}}
  readTask: {action: receive, channel: {$ref: '#/channels/readTask'}, reply: {channel: {$ref: '#/channels/reply'}}}
  changeTask: {action: receive, channel: {$ref: '#/channels/changeTask'}, reply: {channel: {$ref: '#/channels/reply'}}}
  cancelTask: {action: receive, channel: {$ref: '#/channels/cancelTask'}, reply: {channel: {$ref: '#/channels/reply'}}}
  propose: {action: receive, channel: {$ref: '#/channels/propose'}, reply: {channel: {$ref: '#/channels/reply'}}}
  readDecision: {action: receive, channel: {$ref: '#/channels/readDecision'}, reply: {channel: {$ref: '#/channels/reply'}}}
  vote: {action: receive, channel: {$ref: '#/channels/vote'}, reply: {channel: {$ref: '#/channels/reply'}}}
  messageAgent: {action: receive, channel: {$ref: '#/channels/messageAgent'}, reply: {channel: {$ref: '#/channels/reply'}}}
  infer: {action: receive, channel: {$ref: '#/channels/infer'}, reply: {channel: {$ref: '#/channels/reply'}}}
  forecast: {action: receive, channel: {$ref: '#/channels/forecast'}, reply: {channel: {$ref: '#/channels/reply'}}}
  patterns: {action: receive, channel: {$ref: '#/channels/patterns'}, reply: {channel: {$ref: '#/channels/reply'}}}
  assign: {action: receive, channel: {$ref: '#/channels/assign'}, reply: {channel: {$ref: '#/channels/reply'}}}
  embed: {action: receive, channel: {$ref: '#/channels/embed'}, reply: {channel: {$ref: '#/channels/reply'}}}
components:
  messages:
    request:
      headers:
        type: object
        properties:
          Authorization: {type: string}
          traceparent: {type: string}
      payload: {type: object, description: As in /v1/openapi.yaml of the service.}
    reply:
      payload: {type: object, description: As in /v1/openapi.yaml of the service.}
    own:
      headers:
        type: object
        properties:
          sender: {type: string, description: The account of the publisher; the swarm sets it.}
      payload: {description: Any JSON of at most 64 KiB.}
    change:
      headers: {$ref: '#/components/schemas/Position'}
      payload:
        type: object
        required: [type, entry]
        properties:
          type:
            description: After a resync, all present entries follow as written.
            enum: [swarm.memory.written, swarm.memory.deleted, swarm.memory.expired, swarm.memory.resync]
          entry: {type: object, description: As in a watch of the memory's HTTP API.}
    event:
      headers: {$ref: '#/components/schemas/Position'}
      payload:
        oneOf: [{$ref: '#/components/schemas/Event'}, {$ref: '#/components/schemas/Resync'}]
  schemas:
    Position:
      type: object
      properties:
        id: {type: string, description: Register with it as the header Last-Event-ID to continue after this message.}
    Resync:
      type: object
      description: Events were missed. Read the present state again.
      required: [type, reason]
      properties:
        type: {const: swarm.resync}
        reason: {type: string}
    Event:
      type: object
      description: A CloudEvent.
      required: [specversion, id, source, type, subject, time, data]
      properties:
        specversion: {const: "1.0"}
        id: {type: string, description: "The index of the ledger's entry and the event's position in it, such as 1042-3."}
        source: {type: string, description: /swarms/NAME/UID}
        type:
          enum:
            - swarm.task.submitted
            - swarm.task.started
            - swarm.task.suspended
            - swarm.task.resumed
            - swarm.task.completed
            - swarm.task.failed
            - swarm.task.cancelled
            - swarm.step.assigned
            - swarm.step.started
            - swarm.step.interrupted
            - swarm.step.completed
            - swarm.step.failed
            - swarm.step.skipped
            - swarm.step.cancelled
            - swarm.agent.declared
            - swarm.agent.lost
            - swarm.agent.returned
            - swarm.agent.removed
            - swarm.decision.opened
            - swarm.decision.voted
            - swarm.decision.runoff
            - swarm.decision.provisional
            - swarm.decision.closed
            - swarm.topology.changed
            - swarm.topology.crowned
        subject: {type: string, description: "The name of the task or the agent, the id of the decision, or the topology."}
        time: {type: string, format: date-time}
        datacontenttype: {const: application/json}
        data:
          type: object
          description: Texts are cut after 256 characters.
          properties:
            uid: {type: string, description: "Of the task, the agent or the decision."}
            submittedBy: {type: string, description: "In the events of a task: the name that its client gave for the person."}
            reason: {type: string, description: Why a task has failed or was cancelled.}
            exitCode: {type: integer}
            message: {type: string}
            step: {type: string, description: The subtask with its item; absent for the task's own script.}
            attempt: {type: integer}
            remaining: {type: integer, description: "In a task with subtasks, how many steps have not ended."}
            agent: {type: string, description: That holds the step or has voted.}
            agentType: {type: string}
            question: {type: string}
            round: {type: integer}
            outcome: {type: string}
            option: {type: string}
            topology: {type: string}
            queen: {type: string}
