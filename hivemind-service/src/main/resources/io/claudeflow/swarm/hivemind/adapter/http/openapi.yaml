openapi: 3.1.0
info:
  title: Tasks and decisions of a swarm
  version: v1
  description: |
    The ledger of one SwarmCluster, for clients that do without Kubernetes: tasks, decisions that agents take together, and who stands where. Every replica of the hive-mind answers; one that does
    not lead passes a request on. Tasks of this API live in the ledger alone: they are no SwarmTasks, and nobody sees those of
    another submitter. A task that has ended is kept for an hour, the last 10,000 of all.

    Whatever is answered with 503 may be sent again after the seconds in Retry-After. A submission that is repeated with the same
    requestId is the same task.
  license: {name: MIT, identifier: MIT}
servers:
  - url: http://{address}
    description: What `swarm endpoint` prints; the same address serves gRPC.
    variables:
      address: {default: "demo-hivemind.default.svc:7443", description: "`.status.endpoints.hivemind` of the SwarmCluster."}
security:
  - token: []

paths:
  /v1/tasks:
    post:
      operationId: submit
      summary: Submits a task.
      parameters:
        - $ref: '#/components/parameters/person'
        - $ref: '#/components/parameters/wait'
        - $ref: '#/components/parameters/traceparent'
      requestBody:
        required: true
        description: JSON, whatever its Content-Type says; at most 2 MiB.
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTask'}
            examples:
              least: {value: {task: "echo hello"}}
              prompt:
                value:
                  task: How many percent of the numbers below 1000 are prime?
                  executor: llm
                  tools: [shell]
                  approve: [shell]
                  answer: {type: object, required: [percent]}
                  budget: {tokens: 200000, turns: 40}
              much:
                value:
                  requestId: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51
                  name: count-words
                  artifacts: [counts]
                  task: |
                    wc -w < "$SWARM_PARAM_FILE"
                  executor: shell
                  priority: high
                  timeout: 10m
                  queueTimeout: 1h
                  startTimeout: 60s
                  heartbeatTimeout: 5m
                  deadline: 24h
                  retries: {limit: 5, backoff: 2s, onLost: never}
                  requiredCapabilities: [text]
                  agentType: coder
                  agentSelector: {name: coder-0, matchLabels: {zone: a}}
                  parameters: {file: words.txt}
                  environment: [{name: LANG, value: C}]
                  resume: true
                  checkpoint: {interval: 30s, path: /data}
              agreed:
                summary: Several agents do it; what three quarters of them answer is the result.
                value:
                  task: ./judge paper.txt
                  strategy: consensus
                  consensus: {threshold: 0.75, candidates: 5, check: {task: test "$ANSWER"}}
              graph:
                value:
                  failFast: false
                  strategy: sequential
                  task: echo "$SWARM_RESULT_COUNT"
                  subtasks:
                    - {name: fetch, task: ./fetch}
                    - name: count
                      task: wc -l < "$ITEM"
                      dependsOn: [fetch]
                      items: [a.txt, b.txt]
                      parallelism: 2
                      agentType: coder
                      when: steps.fetch.result != ''
                      optional: true
      responses:
        '201':
          description: The task is in the ledger, on a majority of the replicas' volumes. With wait it may have ended.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
              examples:
                pending:
                  value:
                    uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                    name: count-words
                    phase: Pending
                    priority: 75
                    attempts: 0
                    retriesLeft: 5
                    assignedAgents: []
                    submittedAt: '2026-01-01T00:00:00Z'
                    resumeCount: 0
                    generation: 1
                    traceId: 0af7651916cd43dd8448eb211c80319c
        '200':
          description: It was there already, from a request with the same requestId.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '408': {$ref: '#/components/responses/Refused'}
        '409': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '413': {$ref: '#/components/responses/Refused'}
        '422': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
    get:
      operationId: list
      summary: Lists one's own tasks, newest first, without results and subtasks.
      parameters:
        - name: phase
          in: query
          description: Only tasks of that phase.
          schema: {$ref: '#/components/schemas/Phase'}
        - name: limit
          in: query
          description: Most tasks of one answer.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - name: after
          in: query
          description: "`next` of the answer before."
          schema: {type: string}
        - name: since
          in: query
          description: Only tasks that have not ended, or have ended within this time.
          schema: {$ref: '#/components/schemas/Duration'}
        - name: submitter
          in: query
          description: Only for people. Also lists the tasks that agents have submitted.
          schema: {enum: [all]}
        - {name: name, in: query, description: Only tasks with this name., schema: {type: string}}
      responses:
        '200':
          description: Some tasks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Tasks'}
              examples:
                one:
                  value:
                    tasks:
                      - uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                        name: count-words
                        phase: Running
                        priority: 75
                        attempts: 1
                        retriesLeft: 5
                        assignedAgents: [demo-coder-0]
                        progress: 40
                        message: half way
                        submittedAt: '2026-01-01T00:00:00Z'
                        startedAt: '2026-01-01T00:00:01Z'
                        resumeCount: 0
                        generation: 1
                    next: '17'
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}:
    parameters:
      - $ref: '#/components/parameters/uid'
    get:
      operationId: read
      summary: Says where a task stands.
      parameters:
        - $ref: '#/components/parameters/wait'
      responses:
        '200':
          description: The task, with its result once it has ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
              examples:
                completed:
                  value:
                    uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                    name: count-words
                    phase: Completed
                    priority: 75
                    attempts: 2
                    retriesLeft: 4
                    assignedAgents: [demo-coder-0]
                    progress: 100
                    message: done
                    exitCode: 0
                    result: '4211'
                    resultTruncated: false
                    submittedAt: '2026-01-01T00:00:00Z'
                    startedAt: '2026-01-01T00:00:01Z'
                    finishedAt: '2026-01-01T00:01:31Z'
                    duration: 1m30s
                    resumeCount: 1
                    generation: 1
                    checkpoint: {number: 3, takenAt: '2026-01-01T00:01:00Z'}
                    lostWork: 12s
                    traceId: 0af7651916cd43dd8448eb211c80319c
                failed:
                  value:
                    uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                    name: task
                    phase: Failed
                    priority: 50
                    attempts: 4
                    retriesLeft: 0
                    assignedAgents: [demo-coder-0]
                    reason: ExitCode
                    message: the script ended with exit code 7
                    exitCode: 7
                    resultTruncated: false
                    submittedAt: '2026-01-01T00:00:00Z'
                    startedAt: '2026-01-01T00:00:01Z'
                    finishedAt: '2026-01-01T00:00:09Z'
                    duration: 8s
                    resumeCount: 0
                    generation: 1
                    subtasks:
                      - {name: fetch, phase: Completed, done: 1/1, agents: [demo-coder-0]}
                      - {name: count, phase: Failed, done: 2/2, agents: [demo-coder-0], message: exit code 7}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
    patch:
      operationId: change
      summary: Stops a task for the time being, lets it go on, or gives it another priority.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Change'}
            examples:
              both: {value: {suspend: true, priority: low}}
      responses:
        '200':
          description: The task. One that has ended stays as it is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/placement:
    parameters:
      - $ref: '#/components/parameters/uid'
    get:
      operationId: placement
      summary: Says which agents do a task, and why the rest of it waits.
      responses:
        '200':
          description: As it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Placement'}
              examples:
                busy:
                  value:
                    uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                    phase: Pending
                    assignedAgents: []
                    message: 2 of 2 matching agents are busy, 4th in line
                    waiting:
                      - {reason: AgentsBusy, message: '2 of 2 matching agents are busy, 4th in line', matchingAgents: 2, busyAgents: 2, position: 4}
                misspelt:
                  value:
                    uid: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51.1
                    phase: Pending
                    assignedAgents: []
                    message: no agent of type codr; there are coder, researcher
                    waiting:
                      - {reason: NoMatchingAgent, message: 'no agent of type codr; there are coder, researcher', matchingAgents: 0, busyAgents: 0}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/cancel:
    parameters:
      - $ref: '#/components/parameters/uid'
    post:
      operationId: cancel
      summary: Asks for a task's end.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            examples:
              reason: {value: {reason: no longer needed}}
      responses:
        '202':
          description: The task; where it runs, its agent is asked to stop it. One that has ended stays as it is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/retry:
    parameters:
      - $ref: '#/components/parameters/uid'
    post:
      operationId: retry
      summary: Runs the steps of a task again that did not complete, or all of them.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Retry'}
            examples:
              parameters: {value: {all: false, parameters: {file: b.txt}}}
      responses:
        '202':
          description: The task. One that has not ended stays as it is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '422': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/items:
    parameters:
      - $ref: '#/components/parameters/uid'
    get:
      operationId: items
      summary: Lists the runs of a task's subtasks, or its candidates and checks. People may also ask about SwarmTasks and the tasks of agents.
      parameters:
        - {name: subtask, in: query, description: Only runs of that subtask., schema: {type: string}}
        - {name: phase, in: query, description: Only runs of that phase., schema: {$ref: '#/components/schemas/SubtaskPhase'}}
        - name: limit
          in: query
          description: Most runs of one answer. It has fewer if their results exceed 1 MiB.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - {name: after, in: query, description: "`next` of the answer before.", schema: {type: string}}
      responses:
        '200':
          description: Some runs, in the order of the spec.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Items'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/logs:
    parameters:
      - $ref: '#/components/parameters/uid'
    get:
      operationId: logs
      summary: The output of a task's attempts. People may also ask about SwarmTasks and the tasks of agents.
      parameters:
        - {name: item, in: query, description: "Only the logs of that item, that subtask, or SUBTASK/ITEM.", schema: {type: string}}
        - name: limit
          in: query
          description: The most logs in one answer. It has fewer if they exceed 1 MiB, and may have none although more follow.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
        - {name: after, in: query, description: "`next` of the answer before.", schema: {type: string}}
        - {name: page, in: query, description: Asks for the newest logs instead of the oldest., schema: {type: string, enum: [last]}}
      responses:
        '200':
          description: Some logs, in the order of their last change. An attempt that has printed nothing has none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Logs'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '410': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/conversations:
    parameters:
      - $ref: '#/components/parameters/uid'
    get:
      operationId: conversations
      summary: The conversations of a task with language models, and those of the tasks that it has submitted.
      description: Only for people, who may also name the UID of a SwarmTask.
      responses:
        '200':
          description: The task and its first 256 conversations.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Conversations'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/tasks/{uid}/approvals:
    parameters:
      - $ref: '#/components/parameters/uid'
    post:
      operationId: decideApproval
      summary: Approves or rejects a call of a tool that waits for a person.
      description: Only for people, who may also name the UID of a SwarmTask. Repeating the same decision changes nothing.
      parameters:
        - $ref: '#/components/parameters/person'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApprovalDecision'}
            examples:
              rejection: {value: {id: 1f3a9c0d, approved: false, reason: wrong folder}}
      responses:
        '200':
          description: The task.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Task'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Refused'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions:
    post:
      operationId: propose
      summary: Opens a decision.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Proposal'}
            examples:
              least: {value: {question: "Shall we deploy?"}}
              much:
                value:
                  requestId: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51
                  question: Which index?
                  kind: options
                  options:
                    - {name: btree, content: "12 ms, 40 MB"}
                    - {name: hash}
                  consensus:
                    mode: majority
                    threshold: 0.66
                    deadline: 5m
                    voters: {types: [coder, tester], max: 5}
                    weights: {types: {tester: 2}}
      responses:
        '201':
          description: The decision is open, on a majority of the replicas' volumes.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Decision'}
              examples:
                open:
                  value:
                    id: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51
                    state: Open
                    question: Shall we deploy?
                    kind: yesno
                    options: [{name: for}, {name: against}]
                    creator: demo-user
                    round: 1
                    electorate:
                      - {agent: demo-coder-0, weight: 1, queen: true, voted: true, lost: false}
                      - {agent: demo-coder-1, weight: 1, queen: false, voted: false, lost: false}
                    closes: 1m30s
                    openedAt: '2026-01-01T00:00:00Z'
                    consensus: {mode: majority, quorum: '0.5'}
                    index: 17
        '200':
          description: It was there already, from a request with the same requestId.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Decision'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Undecided'}
        '422': {$ref: '#/components/responses/Undecided'}
        '429': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
    get:
      operationId: decisions
      summary: Lists decisions, the last ones first.
      parameters:
        - name: state
          in: query
          description: Only decisions in that state.
          schema: {$ref: '#/components/schemas/DecisionState'}
        - name: limit
          in: query
          description: Most decisions of one answer.
          schema: {type: integer, minimum: 1, maximum: 500, default: 100}
      responses:
        '200':
          description: Some decisions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Decisions'}
              examples:
                none: {value: {decisions: []}}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions/{id}:
    parameters:
      - $ref: '#/components/parameters/id'
    get:
      operationId: decision
      summary: Says where a decision stands, and what it came to.
      parameters:
        - $ref: '#/components/parameters/wait'
        - name: index
          in: query
          description: "`index` of an answer before: with wait, the answer comes as soon as something has changed since."
          schema: {type: integer, minimum: 0, default: 0}
      responses:
        '200':
          description: The decision.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Decision'}
              examples:
                closed:
                  value:
                    id: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51
                    state: Closed
                    question: Which index?
                    kind: options
                    options: [{name: btree, content: "12 ms, 40 MB"}, {name: hash}]
                    creator: demo-user
                    task: 8f3c9f6a-0000-4a53-9a0e-4a2f1f0e7f0b
                    round: 1
                    electorate: [{agent: demo-coder-0, weight: 1.5, queen: true, voted: true, lost: false}]
                    openedAt: '2026-01-01T00:00:00Z'
                    outcome: Selected
                    option: btree
                    reason: TieBrokenByQueen
                    decidedAt: '2026-01-01T00:00:09Z'
                    tally:
                      voters: 3
                      cast: 3
                      abstained: 1
                      lost: 0
                      turnout: 1
                      margin: 0.2
                      votes: {btree: 1.5, hash: 1}
                      condorcet: btree
                      result: Selected
                    consensus: {mode: ranked}
                    index: 29
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions/{id}/ballots:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      operationId: vote
      summary: Votes, in the name of the agent whose token it is.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Vote'}
            examples:
              choice: {value: {ballotId: 7c9e6679-7425-40de-944b-e07fc1f90ae7, choice: for, reason: "tests pass", queenTerm: 2}}
              ranking: {value: {ranking: [hash, btree]}}
      responses:
        '201':
          description: The ballot is counted, on a majority of the replicas' volumes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Receipt'}
              examples:
                first: {value: {index: 1, hash: 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae}}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Undecided'}
        '409': {$ref: '#/components/responses/Undecided'}
        '412': {$ref: '#/components/responses/Undecided'}
        '422': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
    get:
      operationId: ballots
      summary: Shows all ballots, once the decision is made.
      responses:
        '200':
          description: The ballots, in the order in which they were counted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ballots'}
              examples:
                one:
                  value:
                    id: 4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51
                    kind: options
                    options: [btree, hash]
                    round: 1
                    standing: [btree, hash]
                    consensus: {mode: ranked}
                    electorate:
                      - {uid: 0f8f3c9f-7f0b-4a53-9a0e-4a2f1f0e6a51, agent: demo-coder-0, weight: 1, queen: true, lost: false}
                    tally:
                      voters: 1
                      cast: 1
                      abstained: 0
                      lost: 0
                      turnout: 1
                      margin: 1
                      votes: {btree: 0, hash: 1}
                      condorcet: hash
                      result: Selected
                    ballots:
                      - index: 1
                        round: 1
                        agentUid: 0f8f3c9f-7f0b-4a53-9a0e-4a2f1f0e6a51
                        choice: hash > btree
                        reason: ''
                        ballotId: 7c9e6679-7425-40de-944b-e07fc1f90ae7
                        hash: 2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions/{id}/tally:
    parameters:
      - $ref: '#/components/parameters/id'
    get:
      operationId: tally
      summary: Shows how the last round was counted, once the decision is made.
      responses:
        '200':
          description: The tally.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Tally'}
              examples:
                one: {value: {voters: 1, cast: 1, abstained: 0, lost: 0, turnout: 1, margin: 1, votes: {btree: 0, hash: 1}, condorcet: hash, result: Selected}}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions/{id}/veto:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      operationId: veto
      summary: Takes back what was decided, while that is provisional.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            examples:
              reason: {value: {reason: too risky}}
      responses: &acted
        '200':
          description: The decision.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Decision'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/Undecided'}
        '409': {$ref: '#/components/responses/Undecided'}
        '422': {$ref: '#/components/responses/Undecided'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/decisions/{id}/cancel:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      operationId: callOff
      summary: Stops one's own decision.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            examples:
              reason: {value: {reason: no longer needed}}
      responses: *acted
  /v1/decisions/{id}/extend:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      operationId: extend
      summary: Gives the voters of one's own decision more time, once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Extension'}
            examples:
              two: {value: {by: 2m}}
      responses: *acted
  /v1/topology:
    get:
      operationId: topology
      summary: Says who stands where, and is there.
      responses:
        '200':
          description: The agents, the queen first, or in the order of a ring.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Formation'}
              examples:
                star:
                  value:
                    topology: star
                    queen: demo-coordinator-0
                    queenTerm: 1
                    agents:
                      - {name: demo-coordinator-0, type: coordinator, status: Connected, busy: 0/1}
                      - {name: demo-executor-0, type: executor, status: Connected, above: demo-coordinator-0, busy: 1/1}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/usage:
    get:
      operationId: usage
      summary: The tokens and the cost of language models, by model, person and task. Only people may read it.
      parameters:
        - {name: by, in: query, description: "Limits people and tasks to the person with this name.", schema: {type: string}}
      responses:
        '200':
          description: The usage.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SwarmUsage'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/agents/{name}/messages:
    post:
      operationId: sendMessage
      summary: Sends a message to an agent, whose scripts read it with `swarm-agent recv`.
      description: |
        With `wait` the message is a question, and the response has what a script answers with `swarm-agent reply`. A person may send to any
        agent, and an agent along the edges of the topology. After a 503 the agent may have the message; it takes each requestId once.
      parameters:
        - {name: name, in: path, required: true, description: "The agent's name, with or without that of the swarm.", schema: {type: string}}
        - $ref: '#/components/parameters/wait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMessage'}
      responses:
        '200':
          description: The agent has the message, or has answered it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivered'}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {description: The swarm has no such agent.}
        '422': {description: The text has more than 64 KiB.}
        '503': {$ref: '#/components/responses/Later'}
  /v1/events:
    get:
      operationId: events
      summary: Streams what happens to tasks, steps, agents, decisions and the topology.
      description: |
        Server-sent events without a name, each with a CloudEvent as its data; /v1/asyncapi.yaml has the schema. An event named `resync` says
        that events were missed. Every replica has the same events with the same ids, for an hour and at most 100,000 of them.
      parameters:
        - {name: Last-Event-ID, in: header, description: Continues after this event. It takes precedence over since., schema: {type: string}}
        - {name: since, in: query, description: "How far to go back, at most 1h. Default: only new events.", schema: {$ref: '#/components/schemas/Duration'}}
        - {name: type, in: query, description: "Types or their first parts, separated by commas: `agent,task.failed`.", schema: {type: string}}
        - {name: subject, in: query, description: "The name or UID of a task, an agent or a decision.", schema: {type: string}}
        - {name: follow, in: query, description: With false the response ends after the last event so far., schema: {type: boolean, default: true}}
      responses:
        '200':
          description: The events that the caller may see. The stream ends when the token expires or the replica stops.
          content:
            text/event-stream: {schema: {type: string}}
        '400': {$ref: '#/components/responses/Unreadable'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Later'}
  /v1/asyncapi.yaml:
    get:
      operationId: busDescription
      summary: The addresses of the event bus for clients.
      security: []
      responses:
        '200':
          description: AsyncAPI 3.0.
          content:
            application/yaml: {schema: {type: string}}
  /v1/openapi.yaml:
    get:
      operationId: description
      summary: This description.
      security: []
      responses:
        '200':
          description: OpenAPI 3.1.
          content:
            application/yaml: {schema: {type: string}}

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        A ServiceAccount token with the SwarmCluster's UID as audience: of a person (ServiceAccount CLUSTER-user, `swarm token`), or of
        an agent's pod.
  headers:
    Location:
      description: Where it is.
      required: true
      schema: {type: string, format: uri-reference}
  parameters:
    person:
      name: Swarm-Person
      in: header
      description: The name of the person, of up to 253 characters, in percent-encoded UTF-8. It is recorded but not verified. An agent may not send it.
      schema: {type: string}
    uid:
      name: uid
      in: path
      required: true
      description: A task's uid, percent-encoded where it has slashes.
      schema: {type: string, minLength: 1}
    id:
      name: id
      in: path
      required: true
      description: A decision's id.
      schema: {type: string, minLength: 1}
    wait:
      name: wait
      in: query
      description: How long to wait for the end before the answer, at most 60s. The answer comes earlier when that comes.
      schema: {$ref: '#/components/schemas/Duration', default: 0s}
    traceparent:
      name: traceparent
      in: header
      description: W3C trace context of the caller; the task becomes part of that trace. Without it the task begins one.
      schema: {type: string}
  responses:
    Unreadable:
      description: The body or a parameter is not what this description says; errors has all that is wrong.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            two:
              value:
                type: urn:swarm:error:Invalid
                title: The request cannot be read
                status: 400
                detail: "priority: is 101, allowed are whole numbers from 0 to 100 (and 1 more, see errors)"
                code: Invalid
                errors:
                  - {field: priority, detail: "is 101, allowed are whole numbers from 0 to 100"}
                  - {field: task, detail: "is missing; it is the script that runs, needed where there are no subtasks"}
    Unauthenticated:
      description: The token is missing, has expired, or is nobody's.
      headers:
        WWW-Authenticate: {required: true, schema: {const: Bearer}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Forbidden:
      description: The token's pod is not an agent of the swarm, or the requestId is another submitter's.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Refused:
      description: |
        404: there is no such task, or it is another submitter's. 408: the body took more than 10 s. 409: the requestId was used for
        another task. 410: the task has ended, and the ledger has forgotten how. 413: the body has more than 512 KiB, or that of a task more than 2 MiB. 422: the task
        breaks a rule of the ledger.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Undecided:
      description: |
        404: there is no such decision. 409: the agent has voted, the decision is made or final, or the requestId was used for something
        else. 412: another agent is queen. 422: that cannot be chosen, too few agents could vote, or a rule cannot be. 429: 1,000 decisions
        are open.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    Later:
      description: |
        Nobody leads at the moment, or too much is waiting; the same request may do later. With code Indeterminate a submission may or
        may not be stored: send it again with the requestId that detail names.
      headers:
        Retry-After: {required: true, description: Seconds, schema: {type: integer}}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            indeterminate:
              value:
                type: urn:swarm:error:Indeterminate
                title: It is not known whether it was done
                status: 503
                detail: "whether the task was stored is not known: send the same again with requestId
                  4a2f1f0e-7f0b-4a53-9a0e-0f8f3c9f6a51, it stays one task"
                code: Indeterminate
  schemas:
    NewMessage:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        requestId: {type: string, minLength: 1, maxLength: 36}
        topic: {type: string, minLength: 1, maxLength: 253, description: "For `swarm-agent recv --topic`."}
        text: {type: string, maxLength: 65536}
    Delivered:
      type: object
      required: [agent]
      properties:
        agent: {type: string}
        answer: {type: string}
    DecisionState:
      enum: [Scheduled, Open, Provisional, Closed]
      description: Scheduled while voters work on what they vote about; Provisional while it may be vetoed.
    Proposal:
      type: object
      additionalProperties: false
      required: [question]
      properties:
        requestId: {type: string, format: uuid, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$', description: "The decision's id. Default: a new one."}
        question: {type: string, minLength: 1, maxLength: 4096}
        kind: {enum: [yesno, options], description: "Default: options where there are some, else yesno."}
        options:
          type: array
          minItems: 2
          maxItems: 32
          items: {$ref: '#/components/schemas/NewOption'}
        consensus:
          type: object
          description: As spec.consensus of a SwarmTask; what is not said is as the SwarmCluster says.
    NewOption:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 63, pattern: '^[^> ]([^>]*[^> ])?$', description: What a ballot says.}
        content: {type: string, maxLength: 65536, description: More of it than its name.}
    Option:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string}
        content: {type: string}
    Vote:
      type: object
      additionalProperties: false
      properties:
        ballotId: {type: string, maxLength: 36, description: "The same again is the same ballot. Default: a new one."}
        choice: {type: string, minLength: 1, maxLength: 4096, description: "for, against, abstain, an option's name, or several in order, b > a."}
        ranking: {type: array, maxItems: 32, items: {type: string, maxLength: 63}, description: "Instead of a choice: options, the preferred one first."}
        reason: {type: string, maxLength: 4096}
        queenTerm: {type: integer, minimum: 0, description: "In which a queen believes to be: in another one its vote does not count."}
      oneOf:
        - {required: [choice]}
        - {required: [ranking]}
    Receipt:
      type: object
      additionalProperties: false
      required: [index, hash]
      properties:
        index: {type: integer, description: "The ballot's place among all of its decision, from 1."}
        hash: {type: string, description: "SHA-256 over the ballot and the hash before it."}
    Extension:
      type: object
      additionalProperties: false
      required: [by]
      properties:
        by: {$ref: '#/components/schemas/Duration'}
    Decision:
      type: object
      additionalProperties: false
      required: [id, state, question, kind, options, creator, round, electorate, openedAt, consensus, index]
      properties:
        id: {type: string}
        state: {$ref: '#/components/schemas/DecisionState'}
        question: {type: string}
        kind: {enum: [yesno, options, answers]}
        options: {type: array, items: {$ref: '#/components/schemas/Option'}}
        creator: {type: string, description: On whose account it is.}
        task: {type: string, description: UID of the task whose answers it is about.}
        round: {type: integer, minimum: 1}
        electorate: {type: array, items: {$ref: '#/components/schemas/Voter'}}
        candidates:
          type: array
          description: In a vote on patches, how each candidate has fared.
          items:
            type: object
            required: [name, patchBytes]
            properties:
              name: {type: string}
              agent: {type: string}
              patchBytes: {type: integer}
              check: {enum: [passed, failed]}
              phase: {type: string, description: "That of its check, or its own until it has one."}
              message: {type: string, description: Why the candidate or its check has failed.}
              changedTest: {type: string, description: "The first file in which it removes, skips or changes an existing test."}
              failedRounds: {type: array, items: {type: string}, description: Why its check has failed in each round after which it has repaired its patch.}
              proof: {$ref: '#/components/schemas/Proof'}
              model: {type: string, description: "Its model, if the task has languageModels."}
              answer: {type: string, description: "What it has said instead of changing a file, up to 4 KiB."}
              whyNot: {type: string, description: "Why it did not count, if the candidates take turns and its turn is over."}
              reviewer: {type: string, description: "The model that reviews or has reviewed its patch. It is empty if the task has no languageModels."}
              findings: {type: integer, description: "If its last check has failed, the lines of the check's output that name a file of the inputs."}
        baseline: {type: string, description: "In a vote on patches, how the check has ended on the unchanged inputs, with its last lines."}
        division: {$ref: '#/components/schemas/Division'}
        closes: {$ref: '#/components/schemas/Duration', description: "How long its round, or its veto, is still open."}
        openedAt: {type: string, format: date-time}
        outcome: {enum: [Approved, Rejected, Selected, Tied, NoMajority, NoQuorum, Vetoed, Cancelled]}
        option: {type: string, description: What was approved or selected.}
        reason: {type: string, description: "Tie, BelowThreshold, TieBrokenByQueen, TieBrokenByOrder, ByRule, or somebody's words."}
        decidedAt: {type: string, format: date-time}
        tally: {$ref: '#/components/schemas/Tally'}
        consensus: {type: object, additionalProperties: {type: string}, description: "All rules, by their path."}
        index: {type: integer, description: Grows with every change.}
    Division:
      type: object
      description: Of a task whose check fails in many files, how a coordinator has divided the work.
      additionalProperties: false
      required: [coordinator, parts]
      properties:
        coordinator: {type: string, description: The phase of the coordinator's step.}
        parts: {type: array, items: {$ref: '#/components/schemas/Part'}, description: "Empty until the coordinator has answered, and if it has not divided the work."}
        merge: {type: string, description: The name of the candidate whose patch is the merged parts.}
        budget:
          type: object
          description: The limits that hold for the whole task with its parts.
          additionalProperties: false
          required: [grown]
          properties:
            tokens: {type: integer}
            cost: {type: number}
            currency: {type: string}
            grown: {type: boolean, description: Whether a limit is a default that has grown with the parts.}
    Part:
      type: object
      additionalProperties: false
      required: [name, files, findings, phase, patchBytes, partly, tokens]
      properties:
        name: {type: string, description: "The path of its step, such as part/0."}
        files: {type: array, items: {type: string}, description: "Paths, or common prefixes of paths that are followed by *."}
        findings: {type: integer, description: The findings of the baseline in these files.}
        instruction: {type: string, description: What the coordinator has told the part.}
        phase: {type: string}
        agent: {type: string}
        model: {type: string, description: "Its model, if the task has languageModels."}
        patchBytes: {type: integer}
        leftOut: {type: string, description: Why the merged patch lacks changes of this part.}
        partly: {type: boolean, description: "Whether the merged patch has some of the part's files, although the part is left out."}
        tokens: {type: integer, description: The input and the output of its calls.}
        cost: {type: number, description: It is absent unless all its calls had a price in the same currency.}
        costBasis: {$ref: '#/components/schemas/CostBasis'}
    Proof:
      type: object
      description: Whether a patch is proven, which means that the check fails without its fix and passes with it. A task has that of its winner.
      additionalProperties: false
      required: [proven, reason, message, tests]
      properties:
        proven: {type: boolean}
        reason: {type: string, description: "A word such as TestsFailWithoutFix or NoTest; docs/reference/checks-and-proofs.md lists them."}
        message: {type: string, description: The verdict as a sentence.}
        tests: {type: array, items: {type: string}, description: "The first 8 of the patch's test files, if the check has run with them alone."}
        review: {type: string, description: "If the patch had a review: Accepted, Objected or Unanswered. The message has an objection."}
        expectations: {type: string, description: "The lines of existing tests that the patch changes, as a diff, unless it removes or skips tests."}
    Voter:
      type: object
      additionalProperties: false
      required: [agent, weight, queen, voted, lost]
      properties:
        agent: {type: string}
        weight: {type: number}
        queen: {type: boolean}
        voted: {type: boolean}
        lost: {type: boolean}
    Tally:
      type: object
      additionalProperties: false
      required: [voters, cast, abstained, lost, turnout, margin, votes, result]
      properties:
        voters: {type: integer}
        cast: {type: integer}
        abstained: {type: integer}
        lost: {type: integer}
        turnout: {type: number, description: Share of the electorate's weight that cast anything.}
        margin: {type: number, description: By how much of all votes the first option leads.}
        votes: {type: object, additionalProperties: {type: number}}
        condorcet: {type: string, description: The option that beats each other one in a pair.}
        result: {enum: [Approved, Rejected, Selected, Tied, NoMajority, NoQuorum], description: "What the count alone says; the outcome may be another one by rule, by veto or in a later round."}
    Decisions:
      type: object
      additionalProperties: false
      required: [decisions]
      properties:
        decisions: {type: array, items: {$ref: '#/components/schemas/Decision'}}
    Ballot:
      type: object
      additionalProperties: false
      required: [index, round, agentUid, choice, reason, ballotId, hash]
      properties:
        index: {type: integer}
        round: {type: integer}
        agentUid: {type: string}
        choice: {type: string}
        reason: {type: string}
        ballotId: {type: string}
        hash: {type: string}
    Ballots:
      type: object
      additionalProperties: false
      required: [id, kind, options, round, standing, consensus, electorate, ballots, tally]
      description: Everything that a recount of the last round needs.
      properties:
        id: {type: string}
        kind: {enum: [yesno, options, answers]}
        options: {type: array, items: {type: string}}
        round: {type: integer, minimum: 1}
        standing: {type: array, items: {type: string}, description: Options that could win in that round.}
        consensus: {type: object, additionalProperties: {type: string}}
        electorate: {type: array, items: {$ref: '#/components/schemas/Elector'}}
        ballots: {type: array, items: {$ref: '#/components/schemas/Ballot'}}
        tally: {$ref: '#/components/schemas/Tally'}
    Elector:
      type: object
      additionalProperties: false
      required: [uid, agent, weight, queen, lost]
      properties:
        uid: {type: string}
        agent: {type: string}
        weight: {type: number}
        queen: {type: boolean}
        lost: {type: boolean}
    Formation:
      type: object
      additionalProperties: false
      required: [topology, queenTerm, agents]
      properties:
        topology: {enum: [mesh, hierarchical, ring, star]}
        queen: {type: string}
        queenTerm: {type: integer, description: Counts successions.}
        agents: {type: array, items: {$ref: '#/components/schemas/Member'}}
    Member:
      type: object
      additionalProperties: false
      required: [name, type, status, busy]
      properties:
        name: {type: string}
        type: {type: string}
        status: {enum: [Connected, Disconnected, Lost]}
        above: {type: string, description: The hub or the coordinator that it is joined to.}
        busy: {type: string, description: "Steps that it holds, of its places: 1/2."}
    Placement:
      type: object
      additionalProperties: false
      required: [uid, phase, assignedAgents, waiting]
      properties:
        uid: {type: string}
        phase: {$ref: '#/components/schemas/Phase'}
        assignedAgents: {type: array, items: {type: string}, description: Those that hold a step of it now.}
        message: {type: string, description: What a person should know first; absent where nothing waits.}
        waiting: {type: array, items: {$ref: '#/components/schemas/WaitingPart'}}
    WaitingPart:
      type: object
      additionalProperties: false
      required: [reason, message, matchingAgents, busyAgents]
      properties:
        subtask: {type: string, description: 'Its name; absent: the task itself.'}
        reason:
          enum: [NoMatchingAgent, AgentsDisconnected, Suspended, Draining, AgentsBusy, JobStarting, Backoff, Parallelism, Dependencies, Starting]
        message: {type: string}
        matchingAgents: {type: integer, description: Connected agents that may do it.}
        busyAgents: {type: integer, description: Those of them that have no place left.}
        position: {type: integer, minimum: 1, maximum: 1000, description: 'In the line for these agents; 1000: there, or further back.'}
    Duration:
      type: string
      pattern: '^([0-9]+(ms|s|m|h|d))+$'
      maxLength: 32
      description: A number and a unit of ms, s, m, h or d, for example 30s or 1h30m.
    Phase:
      enum: [Pending, Running, Suspended, Completed, Failed, Cancelled]
      description: The last three are final.
    Priority:
      description: Higher goes first. low is 25, medium 50, high 75, critical 100.
      oneOf:
        - {type: integer, minimum: 0, maximum: 100}
        - {enum: [low, medium, high, critical]}
        - {type: string, pattern: '^(100|[0-9]{1,2})$'}
    # Begin of what TaskSchemaFilesTest generates from the SwarmTask's CRD.
    NewTask:
      description: "The fields and limits are those of a SwarmTask's spec. All subtasks together have at most 10,000 runs and 1 MiB of items; all other text together has at most 256 Ki characters."
      properties:
        agentSelector:
          description: "Agents that may do it. Default: any."
          properties:
            matchLabels:
              additionalProperties:
                type: string
              description: Labels that the SwarmAgent must have.
              maxProperties: 32
              type: object
            name:
              description: "Name of one agent: its full name, or <type>-<n> for an agent that the cluster made."
              maxLength: 63
              minLength: 1
              type: string
          type: object
          title: AgentSelector
          additionalProperties: false
        agentType:
          description: "Type that an agent must have. Default: any."
          maxLength: 63
          minLength: 1
          type: string
        answer:
          description: "JSON Schema that the model's answer has to fit. Default: any text."
          type: object
        approve:
          description: "Tools that run only after a person has approved the call: a name from tools, or SERVER.TOOL."
          items:
            maxLength: 253
            type: string
          maxItems: 32
          type: array
        artifacts:
          description: "Files and folders that steps produce, relative to their working directory, or patterns such as *.csv. Later steps get them, and swarm task download fetches them."
          items:
            maxLength: 512
            type: string
          maxItems: 32
          type: array
        borrow:
          description: "On a local swarm: the name of a list of installed toolchains and dependencies that the steps may read. The option --input and swarm task borrow write such a list."
          pattern: "^[0-9a-f]{64}$"
          type: string
        budget:
          description: Limits on the task's language model calls.
          properties:
            cost:
              description: "What the calls of the task and of the tasks that it submits may cost, in US dollars, or in the currency of llm.prices that name none. A model without a price is then refused. Default: no limit."
              maximum: 1000000
              minimum: 0
              type: number
            tokens:
              description: "Input and output tokens of the task and of the tasks that it submits. Default for a prompt without cost: 1,000,000 for each candidate or subtask, or more for many items."
              minimum: 0
              type: integer
            turns:
              description: "Answers of the model in each conversation of executor llm. Default 40, and 200 with a shell and inputs."
              maximum: 1000
              minimum: 1
              type: integer
              default: 40
          type: object
          title: Budget
          additionalProperties: false
        checkpoint:
          description: Checkpoints of a running attempt.
          properties:
            interval:
              description: "How often a checkpoint of the path is taken, for example 1m; a script may take more. Default 5s."
              maxLength: 32
              pattern: "^([0-9]+(ms|s|m|h|d))+$"
              type: string
              default: 5s
            path:
              description: "Absolute path whose files are kept and restored, for example /checkpoint."
              maxLength: 512
              type: string
              pattern: ^/
          type: object
          title: CheckpointOptions
          additionalProperties: false
        consensus:
          description: As spec.consensus of a SwarmTask. The SwarmCluster has the defaults.
          type: object
        continues:
          description: "An upload with the conversation and the changes of an earlier task, as swarm task continue stores it."
          pattern: "^sha256:[0-9a-f]{64}$"
          type: string
        deadline:
          description: "How long all of it may take from its submission on, attempts and waits together, for example 24h. Default: no limit."
          maxLength: 32
          pattern: "^([0-9]+(ms|s|m|h|d))+$"
          type: string
        each:
          description: What the items of its subtasks stand for.
          properties:
            cut:
              description: "Whether an item that is too long for one request loses its middle, with a warning, instead of being read in parts. Default false."
              type: boolean
            data:
              description: "An upload with the data of items. An item gets the entry items/ITEM as its text, or the entry files/ITEM/PATH as its file."
              pattern: "^sha256:[0-9a-f]{64}$"
              type: string
            isolate:
              description: "Whether an item gets only its own file and the shared inputs, which is much faster. Default false, and with reuse true."
              type: boolean
            pattern:
              description: "The inputs that are items, as in the option --each. All other inputs are shared between the items."
              maxLength: 512
              minLength: 1
              type: string
            raw:
              description: "Whether a model gets HTML, RTF and mail files unchanged, instead of their text. Default false."
              type: boolean
            sources:
              description: Whether each value of a model's answer is looked up in the item's document or row. An item with a value that is not found gets a warning. Default false.
              type: boolean
            stdin:
              description: "Whether a script also gets its item on standard input. Default false, and with data true."
              type: boolean
          type: object
          additionalProperties: false
        environment:
          description: Environment variables.
          items:
            properties:
              name:
                type: string
              value:
                type: string
                default: ""
            required:
            - name
            type: object
            title: Variable
            additionalProperties: false
          maxItems: 256
          type: array
        executor:
          default: shell
          description: "shell runs a script, and llm gives a prompt to a language model."
          enum:
          - shell
          - llm
        failFast:
          description: "Whether the first subtask that fails ends the others; false: what does not depend on it goes on, and the task fails in the end. Default true."
          type: boolean
          default: true
        flex:
          description: "Whether calls of language models use the flex tier of OpenAI or Gemini, which costs half as much and may take minutes for each call. A model without that tier is refused. It also applies to the calls of scripts, and to the tasks that this one submits."
          type: boolean
        heartbeatTimeout:
          description: "How long a running script may say nothing (no output, progress or checkpoint), for example 5m; then the attempt is ended. Default: no limit."
          maxLength: 32
          pattern: "^([0-9]+(ms|s|m|h|d))+$"
          type: string
        inputs:
          description: Files for the working directory of every step. swarm task diff prints what the task has changed in them.
          items:
            properties:
              path:
                description: "Folder below the working directory that gets the files. Default: the working directory itself."
                maxLength: 512
                type: string
              upload:
                description: "A zip file in the shared memory, as the option --input stores it."
                pattern: "^sha256:[0-9a-f]{64}$"
                type: string
            type: object
            title: Input
            additionalProperties: false
          maxItems: 16
          type: array
        languageModels:
          description: "Names from the SwarmCluster's languageModels, the cheapest first. Candidates that take turns use them in this order, and other steps use the last. Default: each agent's own model, and with consensus.inTurn the SwarmCluster's defaultLanguageModels."
          items:
            maxLength: 253
            minLength: 1
            type: string
          maxItems: 8
          type: array
        network:
          description: "Whether commands in the sandbox have the network. By default only the set-up on the unchanged inputs has it, and the task stops if its check seems to need it. With false, the task goes on."
          type: boolean
        onExit:
          description: "A script that runs once after any end, with SWARM_PHASE, SWARM_REASON and SWARM_MESSAGE. A failed task stays failed."
          maxLength: 262144
          minLength: 1
          type: string
        parameters:
          additionalProperties:
            type:
            - string
            - integer
          description: "Values for the task, given to a script as environment variables."
          maxProperties: 256
          type: object
        preferredSpecialization:
          description: "Subjects, such as machine learning. Of the free agents that match, one with most of them in its specialization gets the task."
          items:
            maxLength: 253
            minLength: 1
            type: string
          maxItems: 64
          type: array
        priority:
          description: "0 to 100, or low (25), medium (50), high (75) or critical (100); higher goes first. Default 50."
          default: 50
          oneOf:
          - type: integer
            minimum: 0
            maximum: 100
          - enum:
            - low
            - medium
            - high
            - critical
          - type: string
            pattern: "^(100|[0-9]{1,2})$"
        protect:
          description: "Patterns in the syntax of .gitignore, such as tests/. A step or a candidate that adds, changes or deletes such a file among the inputs fails."
          items:
            maxLength: 512
            minLength: 1
            type: string
          maxItems: 32
          type: array
        queueTimeout:
          description: "How long it may wait for an agent, for example 1h. Default: no limit."
          maxLength: 32
          pattern: "^([0-9]+(ms|s|m|h|d))+$"
          type: string
        requiredCapabilities:
          description: What an agent must be able to do; all of them.
          items:
            maxLength: 253
            type: string
          maxItems: 64
          type: array
        resume:
          description: "Whether a new attempt starts from the last checkpoint. Default false, with executor llm true."
          type: boolean
          default: false
        retries:
          description: Retries after a failed or lost attempt.
          properties:
            backoff:
              description: "Pause before the first retry, for example 1s; it doubles up to 1m, with jitter. Default 1s."
              maxLength: 32
              pattern: "^([0-9]+(ms|s|m|h|d))+$"
              type: string
              default: 1s
            limit:
              description: "Further attempts after the first, 0 to 100. Default 3."
              maximum: 100
              minimum: 0
              type: integer
              default: 3
            onLost:
              description: Whether an attempt that was lost with its agent is done again; never is for work that must not run twice. Default retry.
              enum:
              - never
              - retry
              default: retry
          type: object
          title: Retries
          additionalProperties: false
        reuse:
          description: "A name under which the results of completed items are kept for 100 days. A later task with this name runs only the items that are new, have failed or differ."
          maxLength: 63
          minLength: 1
          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
          type: string
        sandbox:
          description: "Whether scripts and a model's shell run in a sandbox. Default: a model's shell, the checks of its work, and the scripts that get its files."
          type: boolean
        setup:
          description: "A bash script that installs dependencies in the working directory before each step. Later commands get the variables that it exports, and its files stay out of the patch."
          maxLength: 262144
          minLength: 1
          type: string
        startTimeout:
          description: "How long an assigned agent may take to begin, for example 60s. Default 60s, for a Job 10m."
          maxLength: 32
          pattern: "^([0-9]+(ms|s|m|h|d))+$"
          type: string
          default: 60s
        strategy:
          description: How its parts are done. The strategy of the SwarmCluster does not apply.
          enum:
          - adaptive
          - consensus
          - parallel
          - sequential
          default: parallel
        subtasks:
          description: "Steps of the task, a graph by dependsOn; at most 64."
          items:
            properties:
              agentType:
                description: "Type that an agent must have. Default: the task's."
                maxLength: 63
                minLength: 1
                type: string
              answer:
                description: "JSON Schema that the model's answer has to fit. Default: any text."
                type: object
              dependsOn:
                description: Steps that must be complete first; at most 16.
                items:
                  maxLength: 63
                  type: string
                maxItems: 16
                type: array
              executor:
                description: "How it is executed: shell or llm. Default: the task's executor."
                enum:
                - shell
                - llm
              items:
                description: "The step is done once for each of these, in the variable ITEM; not at all when there are none. All steps of a task together have at most 10,000 runs and 1 MiB of items."
                items:
                  maxLength: 253
                  type:
                  - string
                  - integer
                maxItems: 10000
                type: array
              itemsFrom:
                description: "Name of the subtask whose result lists the items, as a JSON array or one on each line. The step depends on it."
                maxLength: 63
                minLength: 1
                type: string
              name:
                description: Name of the step.
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                type: string
              optional:
                description: Whether the task goes on when it fails. Default false.
                type: boolean
                default: false
              parallelism:
                description: "Most of its items at once. Default: no limit."
                maximum: 10000
                minimum: 1
                type: integer
              task:
                description: The script or the prompt.
                maxLength: 262144
                minLength: 1
                type: string
              when:
                description: "CEL expression over steps (by name: phase, result, results) and parameters, for example steps.build.result == 'ok'; the step is skipped when it is false. Default: always."
                maxLength: 4096
                minLength: 1
                type: string
            required:
            - name
            - task
            type: object
            title: NewSubtask
            additionalProperties: false
          maxItems: 64
          type: array
        task:
          description: "The script (executor shell) or the prompt (executor llm). With subtasks it runs last, with their results."
          maxLength: 262144
          minLength: 1
          type: string
        timeout:
          description: "How long an attempt may run, for example 10m. Default: no limit."
          maxLength: 32
          pattern: "^([0-9]+(ms|s|m|h|d))+$"
          type: string
        tools:
          description: "Tools that the model may use: shell, files, memory, findings, agents, tasks, or names from the SwarmCluster's tools."
          items:
            maxLength: 63
            type: string
          maxItems: 32
          type: array
        requestId:
          type: string
          pattern: "^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$"
          description: "A UUID in lower case, new for each task. The task's uid is this with .1 behind it. Default: the server makes one."
        name:
          type: string
          minLength: 1
          maxLength: 253
          description: "For people and metrics. Default: task."
      type: object
      anyOf:
      - required:
        - task
      - required:
        - subtasks
        properties:
          subtasks:
            minItems: 1
      additionalProperties: false
    # End of what is generated.
    Retry:
      type: object
      additionalProperties: false
      properties:
        all: {type: boolean, default: false, description: "Whether the steps that have completed run again too."}
        generation: {type: integer, minimum: 0, maximum: 2147483647, description: "The request has no effect unless the task has this generation, so it is safe to repeat."}
        items:
          type: array
          maxItems: 10000
          items: {type: string}
          description: Items, subtasks or SUBTASK/ITEM that run again even if they have completed or have a result that is kept for reuse. So do the steps that depend on them. The task must have ended.
        corrections:
          type: object
          description: New scripts or prompts for the steps that have not completed. The keys are task, subtasks.NAME, check, setup and onExit. The key repairs says how often the candidates may repair their patches in this retry, and the key flex changes that field to true or false.
          additionalProperties: {type: string}
        parameters:
          type: object
          maxProperties: 256
          additionalProperties: {type: string}
          description: They are added to the task's parameters, and replace those of the same names.
        budget: {$ref: '#/components/schemas/NewTask/properties/budget', description: "Its fields replace those of the task's budget."}
    SubtaskPhase: {enum: [Blocked, Pending, Running, Completed, Skipped, Failed, Cancelled]}
    Items:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        next: {type: string, description: "The value of after for the next page. The last page has none."}
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [subtask, phase, attempts, resultTruncated]
            properties:
              subtask: {type: string}
              item: {type: string}
              phase: {$ref: '#/components/schemas/SubtaskPhase'}
              agent: {type: string, description: "The agent that runs it, or ran it last."}
              attempts: {type: integer, minimum: 0}
              duration: {type: string, description: "Of the last attempt that has ended."}
              exitCode: {type: integer}
              result: {type: string}
              resultTruncated: {type: boolean}
              warnings: {type: array, items: {type: string}}
              step: {type: string, description: "Its path, as a conversation has it."}
              resultKey: {type: string, description: "The key of the whole result in the shared memory, if it is truncated here."}
              spentBudget: {enum: [TaskTokens, TaskCost, SwarmTokens], description: The budget that has ended it.}
              sourcesKey: {type: string, description: "The key of the whole `sources` in the shared memory, if only some of their values are here."}
              sources:
                type: object
                description: With `each.sources`, where the values of the answer were found.
                additionalProperties: false
                required: [status, values]
                properties:
                  status: {type: string, enum: [found, toCheck, notChecked]}
                  content: {type: string, description: "The SHA-256 of the item's file, row or text."}
                  doubts: {type: array, items: {type: string}, description: "Why the item is to check as a whole, such as a list that seems to lack rows."}
                  values:
                    type: object
                    description: By JSON pointer into the answer. A value that is not looked up, or that may be in a picture, is absent.
                    additionalProperties:
                      type: object
                      additionalProperties: false
                      required: [found]
                      properties:
                        found: {type: boolean}
                        file: {type: string, description: The name of an attachment.}
                        page: {type: integer, minimum: 1}
                        line: {type: integer, minimum: 1}
                        column: {type: string, description: The field of a row.}
                        before: {type: string}
                        match: {type: string, description: "The value as the text has it, between the excerpts `before` and `after`."}
                        after: {type: string}
                        doubt: {type: string, description: "Why the value is to check, if the reason is not that the text lacks it."}
              message: {type: string, description: "Why it has not completed, or why its last attempt has failed."}
    Logs:
      type: object
      additionalProperties: false
      required: [logs, ended]
      properties:
        logs: {type: array, items: {$ref: '#/components/schemas/Log'}}
        ended: {type: boolean, description: Whether the task has ended.}
        next: {type: string, description: "The value of `after` for the next page; absent on the last page."}
    Log:
      type: object
      additionalProperties: false
      required: [step, attempt, text, skippedLines, complete]
      properties:
        step: {type: string, description: "SUBTASK or SUBTASK/ITEM; empty for the task's own script."}
        attempt: {type: integer}
        agent: {type: string}
        text: {type: string, description: "Standard output and standard error, with secrets masked; at most the last 1 MiB."}
        skippedLines: {type: integer, description: How many lines before the text did not fit.}
        complete: {type: boolean, description: Whether this is the stored log up to the end of the attempt.}
        message: {type: string, description: "Why it is not complete, for example because it is gone."}
    ApprovalDecision:
      type: object
      additionalProperties: false
      required: [id, approved]
      properties:
        id: {type: string, minLength: 1, maxLength: 1024}
        approved: {type: boolean}
        reason: {type: string, maxLength: 1024, description: "The model is told the reason of a rejection."}
    Approval:
      type: object
      additionalProperties: false
      required: [id, tool, arguments]
      properties:
        id: {type: string}
        tool: {type: string}
        arguments: {type: string, description: "JSON. An approval holds for exactly these arguments."}
    Usage:
      type: object
      additionalProperties: false
      required: [calls, inputTokens, cachedTokens, outputTokens]
      properties:
        calls: {type: integer}
        inputTokens: {type: integer, description: "Including the cached ones."}
        cachedTokens: {type: integer}
        outputTokens: {type: integer}
        cost: {type: number, description: "It is absent unless all calls had a price in the same currency."}
        costBasis: {$ref: '#/components/schemas/CostBasis'}
        models: {type: array, items: {$ref: '#/components/schemas/ModelUsage'}}
    ModelUsage:
      type: object
      additionalProperties: false
      required: [model, calls, inputTokens, cachedTokens, outputTokens]
      properties:
        model: {type: string, description: "The name of a fallback is followed by its provider's host."}
        calls: {type: integer}
        inputTokens: {type: integer}
        cachedTokens: {type: integer}
        outputTokens: {type: integer}
        cost: {type: number}
        costBasis: {$ref: '#/components/schemas/CostBasis'}
    CostBasis:
      type: object
      description: "The currency of a cost, and whether it is an estimate."
      additionalProperties: false
      properties:
        currency: {type: string, description: "USD. It is absent if the swarm's prices name no currency."}
        pricesOf: {type: string, description: "The date of the table of prices, if the cost is estimated from it."}
        estimatedTokens: {type: boolean, description: "Whether the cost is estimated from the length of a text."}
    SwarmUsage:
      type: object
      additionalProperties: false
      required: [usage, tasks]
      properties:
        usage: {$ref: '#/components/schemas/Usage'}
        since: {type: string, format: date-time, description: "With budget.every, the start of the last period that had a call. Usage counts from then on."}
        people:
          type: array
          description: The sums of all tasks in the ledger. The tasks without a person have the empty name.
          items:
            type: object
            required: [name, usage]
            properties:
              name: {type: string}
              usage: {$ref: '#/components/schemas/Usage'}
        tasks:
          type: array
          description: The 100 tasks in the ledger with the most tokens.
          items:
            type: object
            required: [uid, name, usage]
            properties:
              uid: {type: string}
              name: {type: string}
              submittedBy: {type: string}
              usage: {$ref: '#/components/schemas/Usage'}
    Conversations:
      type: object
      additionalProperties: false
      required: [task, conversations]
      properties:
        task: {$ref: '#/components/schemas/Task'}
        conversations:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [taskUid, task, step, checkpoint]
            properties:
              taskUid: {type: string}
              task: {type: string}
              step: {type: string}
              checkpoint: {type: string, description: "JSON with the last entries, and the name of the earlier ones in the memory."}
    Change:
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        suspend: {type: boolean, description: "true stops it at no cost of retries; false lets it go on."}
        priority: {$ref: '#/components/schemas/Priority'}
    Cancellation:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, minLength: 1, maxLength: 1024, description: "Becomes the task's message."}
    Task:
      type: object
      additionalProperties: false
      description: Absent is not known, or nothing. What a SwarmTask's status has too is named as there.
      required: [uid, name, phase, priority, attempts, retriesLeft, assignedAgents, submittedAt, resumeCount]
      properties:
        uid: {type: string}
        name: {type: string}
        phase: {$ref: '#/components/schemas/Phase'}
        priority: {type: integer, minimum: 0, maximum: 100}
        attempts: {type: integer, minimum: 0, description: "Begun so far, of all subtasks together."}
        retriesLeft: {type: integer, minimum: 0, description: "Further attempts that failures may cost."}
        placedBy: {type: string, description: The model whose learned costs have chosen one of its agents.}
        assignedAgents:
          type: array
          items: {type: string}
          description: Names of the agents that do it, or did it last.
        progress: {type: integer, minimum: 0, maximum: 100, description: "Percent, as the script reports."}
        message: {type: string, description: "The script's last report, or why the task did not end well."}
        reason: {type: string, description: "A stable word for an end that is not Completed: ExitCode, TimedOut, QueueTimeout, …"}
        exitCode: {type: integer}
        result: {type: string, description: "What it said; at most 64 KiB."}
        resultTruncated: {type: boolean, description: "Whether only head and tail of the result were kept."}
        resultKey: {type: string, description: "The key of the whole result in the shared memory, if it is truncated here."}
        resultWarning: {type: string, description: "That one of the warnings which concerns only the combined result, and not the results of the items."}
        codes:
          type: array
          items: {type: string}
          description: "Stable codes for what the message says: WaitingForService, KeyRefused, CheckLacksDependency, CheckLacksNetwork or BudgetSpent. A later release may add others."
        items:
          type: object
          description: Of a task with items that has ended.
          additionalProperties: false
          required: [total, failed, toCheck]
          properties:
            total: {type: integer, description: The items of all subtasks.}
            failed: {type: integer, description: Items that have run and failed.}
            toCheck: {type: integer, description: "With `each.sources`, items whose answers are to check."}
            firstFailure: {type: string, description: "If the task has failed because a subtask has, the message without the count of failed items."}
            toCheckWarning: {type: string, description: The warning that counts the items to check.}
        generation: {type: integer, description: It grows with each change and each retry.}
        inputRequired: {type: boolean, description: Whether a call waits for approval.}
        reuse:
          type: object
          description: Of a task with reuse that has ended, how many items have taken a stored result, and how many have run.
          additionalProperties: false
          properties: {reused: {type: integer}, ran: {type: integer}}
        vote:
          type: object
          description: Of a task with candidates.
          additionalProperties: false
          required: [candidates]
          properties:
            candidates: {$ref: '#/components/schemas/Decision/properties/candidates'}
            winner: {type: string, description: The name of the candidate whose patch or answer was chosen.}
            reason: {type: string, description: Why it has won.}
            baseline: {$ref: '#/components/schemas/Decision/properties/baseline'}
            proofOutput: {type: string, description: "How the check has ended with only the winner's tests, with its output."}
            inTurn: {type: boolean, description: "Whether the candidates take turns. Those whose turn has not come are not listed."}
            findings: {type: integer, description: "If the baseline has failed, the lines of its output that name a file of the inputs."}
            filesWithFindings: {type: integer, description: The files that these lines name.}
            unfinished:
              type: object
              description: The best patch of a task that has ended without a winner. The check fails with it, but has fewer findings.
              required: [candidate, findingsBefore, findings, output]
              properties:
                candidate: {type: string}
                findingsBefore: {type: integer, description: "How many lines of the baseline's output report a failure in an input file."}
                findings: {type: integer, description: The same count with the patch.}
                output: {type: string, description: "How the check has ended with the patch, with its output."}
                doubt: {type: string, description: Why the count may be too low.}
        division: {$ref: '#/components/schemas/Division'}
        proof: {$ref: '#/components/schemas/Proof'}
        warnings: {type: array, items: {type: string}, description: "What was cut, dropped, masked or ignored."}
        data:
          type: array
          description: What a task that has ended has produced besides its result.
          items:
            type: object
            required: [kind, pieces, bytes]
            properties:
              kind: {type: string, description: "artifacts, changes, result, conversation or log."}
              pieces: {type: integer}
              bytes: {type: integer}
        submittedAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
        duration: {$ref: '#/components/schemas/Duration', description: "From start to end."}
        resumeCount: {type: integer, minimum: 0, description: "Attempts that started from a checkpoint."}
        usage: {$ref: '#/components/schemas/Usage'}
        approvals: {type: array, items: {$ref: '#/components/schemas/Approval'}, description: "The first calls that wait for a person."}
        checkpoint: {$ref: '#/components/schemas/Checkpoint'}
        lostWork: {$ref: '#/components/schemas/Duration', description: "Run time of attempts since their last checkpoint that had no result."}
        traceId: {type: string, pattern: '^[0-9a-f]{32}$'}
        submitter: {type: string, description: "The account that has submitted it."}
        submittedBy: {type: string, description: "The name that the client gave for its person."}
        decidedApprovals:
          type: array
          description: Who has approved or rejected its calls of tools, oldest first.
          items:
            type: object
            required: [id, tool, approved, by, at, calls]
            properties:
              id: {type: string}
              tool: {type: string}
              approved: {type: boolean}
              by: {type: string}
              at: {type: string, format: date-time}
              calls: {type: integer, description: "Beyond 200 entries, one also counts earlier ones with the same tool, decision and person."}
        strategy: {$ref: '#/components/schemas/ChosenStrategy'}
        subtasks:
          type: array
          items: {$ref: '#/components/schemas/Subtask'}
    ChosenStrategy:
      type: object
      additionalProperties: false
      required: [chosen, reason]
      description: What strategy adaptive has come to.
      properties:
        chosen: {enum: [parallel, sequential, consensus]}
        reason: {type: string, description: "Why, by what earlier runs have shown."}
    Checkpoint:
      type: object
      additionalProperties: false
      required: [number]
      description: The last one.
      properties:
        number: {type: integer, minimum: 0, description: "Counted over all attempts."}
        takenAt: {type: string, format: date-time}
    Subtask:
      type: object
      additionalProperties: false
      required: [name, phase, done, agents]
      properties:
        name: {type: string}
        phase: {$ref: '#/components/schemas/SubtaskPhase'}
        done: {type: string, description: "Steps that have ended, for example 3/10."}
        agents:
          type: array
          items: {type: string}
        message: {type: string, description: "Why it did not end well."}
    Tasks:
      type: object
      additionalProperties: false
      required: [tasks]
      properties:
        tasks:
          type: array
          items: {$ref: '#/components/schemas/Task'}
        next: {type: string, description: "`after` of the next page; absent: there is none."}
    Problem:
      type: object
      additionalProperties: false
      description: RFC 9457.
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, format: uri, description: "urn:swarm:error: and the code."}
        title: {type: string, description: "Always the same for a type."}
        status: {type: integer}
        detail: {type: string, description: "A sentence that says what is wrong and what to do."}
        code:
          enum: [Invalid, Unauthenticated, Forbidden, NotFound, Forgotten, Conflict, MethodNotAllowed, RequestTimeout, TooLarge, Unavailable,
            Exhausted, Indeterminate, Internal]
        errors:
          type: array
          minItems: 1
          items: {$ref: '#/components/schemas/FieldError'}
    FieldError:
      type: object
      additionalProperties: false
      required: [field, detail]
      properties:
        field: {type: string, description: "Its path, for example retries.limit; of a parameter its name; body: the whole."}
        detail: {type: string, description: "Its value, and what is allowed."}
