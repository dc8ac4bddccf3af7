# Generated from the types in swarm-api: change those, then run
# mvn test -pl qa/checks,libs/swarm-api -am -Dtest=CrdFilesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: swarmtasks.swarm.claudeflow.io
spec:
  group: swarm.claudeflow.io
  names:
    kind: SwarmTask
    categories:
    - swarm
    plural: swarmtasks
    shortNames:
    - swt
    singular: swarmtask
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    - jsonPath: .status.progress
      name: Progress
      priority: 0
      type: integer
    - jsonPath: .status.assignedAgents[0]
      name: Agent
      priority: 0
      type: string
    - jsonPath: .status.attempts
      name: Attempts
      priority: 0
      type: integer
    - jsonPath: .status.exitCode
      name: Exit
      priority: 0
      type: integer
    - jsonPath: .status.duration
      name: Duration
      priority: 0
      type: string
    - jsonPath: .spec.clusterRef
      name: Cluster
      priority: 1
      type: string
    - jsonPath: .status.result
      name: Result
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    - jsonPath: .status.message
      name: Message
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: One piece of work for a swarm - a script or a prompt, or a graph
          of them.
        properties:
          spec:
            description: What is wanted.
            properties:
              agentSelector:
                description: 'Agents that may do it. Default: any.'
                properties:
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: Labels that the SwarmAgent must have.
                    maxProperties: 32
                    type: object
                  name:
                    description: 'Name of one agent: its full name, or <type>-<n>
                      for an agent that the cluster made.'
                    maxLength: 63
                    minLength: 1
                    type: string
                type: object
              agentType:
                description: 'Type that an agent must have. Default: any.'
                maxLength: 63
                minLength: 1
                type: string
              answer:
                description: 'JSON Schema that the model''s answer has to fit. Default:
                  any text.'
                type: object
                x-kubernetes-preserve-unknown-fields: true
              approve:
                description: 'Tools that run only after a person has approved the
                  call: a name from tools, or SERVER.TOOL.'
                items:
                  maxLength: 253
                  type: string
                maxItems: 32
                type: array
              artifacts:
                description: Files and folders that steps produce, relative to their
                  working directory, or patterns such as *.csv. Later steps get them,
                  and swarm task download fetches them.
                items:
                  maxLength: 512
                  type: string
                maxItems: 32
                type: array
              borrow:
                description: 'On a local swarm: the name of a list of installed toolchains
                  and dependencies that the steps may read. The option --input and
                  swarm task borrow write such a list.'
                pattern: ^[0-9a-f]{64}$
                type: string
              budget:
                description: Limits on the task's language model calls.
                properties:
                  cost:
                    description: 'What the calls of the task and of the tasks that
                      it submits may cost, in US dollars, or in the currency of llm.prices
                      that name none. A model without a price is then refused. Default:
                      no limit.'
                    maximum: 1000000.0
                    minimum: 0.0
                    type: number
                  tokens:
                    description: 'Input and output tokens of the task and of the tasks
                      that it submits. Default for a prompt without cost: 1,000,000
                      for each candidate or subtask, or more for many items.'
                    minimum: 0.0
                    type: integer
                  turns:
                    description: Answers of the model in each conversation of executor
                      llm. Default 40, and 200 with a shell and inputs.
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                type: object
              cancel:
                description: Whether it is cancelled. To go on, remove it and raise
                  rerun.number. Default false.
                type: boolean
                x-kubernetes-validations:
                - message: cancel cannot be taken back; when the task has ended, remove
                    it and raise rerun.number, as swarm task retry does
                  rule: self || !oldSelf
              checkpoint:
                description: 'Checkpoints of a running attempt. Default with resume:
                  the files of the volume checkpoint.'
                properties:
                  interval:
                    description: How often a checkpoint of the path is taken, for
                      example 1m; a script may take more. Default 5s.
                    maxLength: 32
                    pattern: ^([0-9]+(ms|s|m|h|d))+$
                    type: string
                  path:
                    description: 'Absolute path whose files are kept and restored.
                      Default: where the volume checkpoint is mounted, if there is
                      one.'
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: path must be an absolute path, for example /checkpoint
                      rule: self.startsWith('/')
                type: object
              clusterRef:
                description: 'Name of the SwarmCluster in the same namespace. Default:
                  the namespace''s only one.'
                maxLength: 253
                minLength: 1
                type: string
              consensus:
                description: How agents vote on it, where it differs from the cluster's.
                properties:
                  ballot:
                    description: Script that each voter runs with DECISION_ID, QUESTION
                      and OPTIONS_FILE; its last line on stdout is the ballot.
                    properties:
                      task:
                        description: The script.
                        maxLength: 262144
                        minLength: 1
                        type: string
                    required:
                    - task
                    type: object
                  ballots:
                    description: Rules for casting and changing ballots.
                    properties:
                      own:
                        description: Whether the answers to a task are the ballots
                          (allowed), or are judged by the agents that have not given
                          them (excluded). Default allowed.
                        enum:
                        - allowed
                        - excluded
                        type: string
                      revote:
                        description: 'Whether a ballot may be changed until the close;
                          needs close: deadline. Default false.'
                        type: boolean
                    type: object
                  baseline:
                    description: 'In a task with inputs: whether the check first runs
                      on the unchanged inputs and, if it passes there, again with
                      only the tests of each patch, or with an unproven winner''s
                      files made invalid. Default true.'
                    type: boolean
                  candidates:
                    description: 'Agents that each do the task under strategy consensus.
                      Default: 3 for a prompt, one for each of several languageModels
                      in a task with inputs and a check, and otherwise the voters,
                      at most voters.max.'
                    maximum: 101.0
                    minimum: 1.0
                    type: integer
                  check:
                    description: Script that admits a candidate's answer to the vote
                      when it exits with 0.
                    properties:
                      task:
                        description: The script.
                        maxLength: 262144
                        minLength: 1
                        type: string
                    required:
                    - task
                    type: object
                  close:
                    description: Close as soon as nothing can change the outcome (early),
                      or at the deadline. Default early.
                    enum:
                    - deadline
                    - early
                    type: string
                  compareField:
                    description: 'Field of a JSON answer by which answers are compared,
                      such as verdict or result.label. Default: the whole answer.'
                    maxLength: 253
                    minLength: 1
                    type: string
                  deadline:
                    description: How long a vote is open, for example 30s. Default
                      2m; for a task, its timeout, counted from the first answer.
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                  growingBudget:
                    description: While budget.cost or budget.tokens is this number,
                      each part of a divided failure adds a third to that limit. swarm
                      fix sets it to its default budget.
                    minimum: 1.0
                    type: integer
                  inTurn:
                    description: 'In a task with inputs: whether the candidates take
                      turns, the cheapest model first, until one has a good patch.
                      Each learns from those before it, and one review replaces the
                      judges. Default false: they work at once.'
                    type: boolean
                  judge:
                    description: 'Whether the agents'' language models judge answers
                      that differ. Default false: equal answers are counted.'
                    type: boolean
                  minBallots:
                    description: Decisive ballots needed. Default 2.
                    maximum: 10000.0
                    minimum: 1.0
                    type: integer
                  mode:
                    description: 'How ballots are counted. Default: majority, but
                      queen for a question when queenMode is centralized.'
                    enum:
                    - majority
                    - queen
                    - ranked
                    - unanimous
                    - weighted
                    type: string
                  onNoDecision:
                    description: 'Action when no decision is reached: fail, queen,
                      retry or option:<name>. Default fail.'
                    maxLength: 80
                    type: string
                    x-kubernetes-validations:
                    - message: onNoDecision must be fail, queen, retry or option:<name>
                      rule: self in ['fail', 'queen', 'retry'] || self.matches('^option:.+$')
                  parts:
                    description: 'For a prompt whose candidates take turns: the most
                      parts into which a failure of the check in many files is divided.
                      The parts work side by side, and their patches are merged. 1
                      turns this off. Default 8.'
                    maximum: 64.0
                    minimum: 1.0
                    type: integer
                  patchReview:
                    description: 'For a prompt whose candidates take turns: whether
                      the task''s last model reviews each patch that has passed. Default
                      true.'
                    type: boolean
                  poll:
                    description: First ask only as many voters as could decide (waves),
                      or ask all at once. Default waves.
                    enum:
                    - all
                    - waves
                    type: string
                  quorum:
                    description: Share of the electorate's weight that must cast anything,
                      0 to 1. Default 0.5.
                    maximum: 1.0
                    minimum: 0.0
                    type: number
                  quorumBase:
                    description: The voters that quorum refers to; reachable excludes
                      those lost before they voted. Default electorate.
                    enum:
                    - electorate
                    - reachable
                    type: string
                  ranked:
                    description: How a ranked vote is counted. Default borda.
                    enum:
                    - borda
                    - irv
                    - schulze
                    type: string
                  repairs:
                    description: 'For a prompt with inputs: how often the candidates
                      go on with the output of their checks when no patch has passed.
                      One of these rounds asks for a test if no patch is proven. Default
                      2, and 0 without a baseline.'
                    maximum: 10.0
                    minimum: 0.0
                    type: integer
                  requireProof:
                    description: 'In a task with inputs and a check: whether it fails
                      unless a patch is proven, which means that the check fails without
                      its fix and passes with it. Default false: an unproven patch
                      may win, and is labelled.'
                    type: boolean
                  rounds:
                    description: Maximum number of rounds, 1 to 3; a further round
                      is a run-off between the top two options. Default 1.
                    maximum: 3.0
                    minimum: 1.0
                    type: integer
                  stopIfMissing:
                    description: 'In a task with inputs and a check: whether it fails
                      without candidates if the check fails before any change and
                      names a hidden file, a hidden variable or a missing dependency.
                      Default false.'
                    type: boolean
                  stopIfPassing:
                    description: 'In a task with inputs and a check: whether it completes
                      without candidates if the check passes before any change. It
                      does not apply to a task that continues another. Default false.'
                    type: boolean
                  threshold:
                    description: 'Share of the decisive weight that wins, above 0
                      and at most 1. Default: the cluster''s consensusThreshold, else
                      more than half.'
                    exclusiveMinimum: true
                    maximum: 1.0
                    minimum: 0.0
                    type: number
                  tieBreak:
                    description: 'Who or what breaks a tie. Default statusQuo: a tie
                      rejects.'
                    enum:
                    - order
                    - queen
                    - runoff
                    - statusQuo
                    type: string
                  veto:
                    description: Who may stop a decision after it was made. Default
                      nobody.
                    properties:
                      by:
                        description: Default none.
                        enum:
                        - none
                        - queen
                        - selector
                        type: string
                      selector:
                        description: 'The agents that may veto, with by: selector.'
                        properties:
                          matchLabels:
                            additionalProperties:
                              type: string
                            description: Labels that the SwarmAgent must have.
                            maxProperties: 32
                            type: object
                          name:
                            description: 'Name of one agent: its full name, or <type>-<n>
                              for an agent that the cluster made.'
                            maxLength: 63
                            minLength: 1
                            type: string
                        type: object
                      window:
                        description: How long a decision is provisional, for example
                          30s. Default 0s.
                        maxLength: 32
                        pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'by: selector needs a selector that says who may veto'
                      rule: '!has(self.by) || self.by != ''selector'' || has(self.selector)'
                  voters:
                    description: 'Who votes. Default: the voters of the topology.'
                    properties:
                      max:
                        description: 'Maximum number of voters, 1 to 101, with pick:
                          all up to 10000. Default 9.'
                        maximum: 10000.0
                        minimum: 1.0
                        type: integer
                      pick:
                        description: How voters are picked when there are more than
                          max. Default diverse.
                        enum:
                        - all
                        - diverse
                        - lot
                        type: string
                      selector:
                        description: 'Agents that vote. Default: all.'
                        properties:
                          matchLabels:
                            additionalProperties:
                              type: string
                            description: Labels that the SwarmAgent must have.
                            maxProperties: 32
                            type: object
                          name:
                            description: 'Name of one agent: its full name, or <type>-<n>
                              for an agent that the cluster made.'
                            maxLength: 63
                            minLength: 1
                            type: string
                        type: object
                      types:
                        description: 'Agent types that vote; empty: none. Default:
                          all.'
                        items:
                          maxLength: 63
                          type: string
                        maxItems: 64
                        type: array
                    type: object
                    x-kubernetes-validations:
                    - message: 'max may be above 101 only with pick: all'
                      rule: '!has(self.max) || self.max <= 101 || (has(self.pick)
                        && self.pick == ''all'')'
                  weights:
                    description: 'Weights of the ballots. Default: all the same.'
                    properties:
                      by:
                        description: All the same (equal), or as queen and types say
                          (explicit). Default equal. learned is not planned, and counts
                          as equal.
                        enum:
                        - equal
                        - explicit
                        - learned
                        type: string
                      maxShare:
                        description: Largest share of the weight that one ballot may
                          have, above 0 and at most 1 (off). Default 0.49.
                        exclusiveMinimum: true
                        maximum: 1.0
                        minimum: 0.0
                        type: number
                      queen:
                        description: Weight of the queen's ballot. Default 1.
                        maximum: 1000.0
                        minimum: 0.0
                        type: number
                      types:
                        additionalProperties:
                          maximum: 1000.0
                          minimum: 0.0
                          type: number
                        description: Weight of a ballot by agent type, where it is
                          not 1.
                        maxProperties: 64
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'ballots.revote needs close: deadline, because an early
                    close would count the first ballot'
                  rule: '!has(self.ballots) || !has(self.ballots.revote) || !self.ballots.revote
                    || !has(self.close) || self.close == ''deadline'''
              continues:
                description: An upload with the conversation and the changes of an
                  earlier task, as swarm task continue stores it.
                pattern: ^sha256:[0-9a-f]{64}$
                type: string
              deadline:
                description: 'How long all of it may take from its submission on,
                  attempts and waits together, for example 24h. Default: no limit.'
                maxLength: 32
                pattern: ^([0-9]+(ms|s|m|h|d))+$
                type: string
              each:
                description: What the items of its subtasks stand for.
                properties:
                  cut:
                    description: Whether an item that is too long for one request
                      loses its middle, with a warning, instead of being read in parts.
                      Default false.
                    type: boolean
                  data:
                    description: An upload with the data of items. An item gets the
                      entry items/ITEM as its text, or the entry files/ITEM/PATH as
                      its file.
                    pattern: ^sha256:[0-9a-f]{64}$
                    type: string
                  isolate:
                    description: Whether an item gets only its own file and the shared
                      inputs, which is much faster. Default false, and with reuse
                      true.
                    type: boolean
                  pattern:
                    description: The inputs that are items, as in the option --each.
                      All other inputs are shared between the items.
                    maxLength: 512
                    minLength: 1
                    type: string
                  raw:
                    description: Whether a model gets HTML, RTF and mail files unchanged,
                      instead of their text. Default false.
                    type: boolean
                  sources:
                    description: Whether each value of a model's answer is looked
                      up in the item's document or row. An item with a value that
                      is not found gets a warning. Default false.
                    type: boolean
                  stdin:
                    description: Whether a script also gets its item on standard input.
                      Default false, and with data true.
                    type: boolean
                type: object
              environment:
                description: Environment variables. valueFrom may name a key of a
                  Secret, whose value is masked, or of a ConfigMap.
                items:
                  properties:
                    name:
                      type: string
                    value:
                      type: string
                    valueFrom:
                      properties:
                        configMapKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              type: string
                            optional:
                              type: boolean
                          type: object
                        fieldRef:
                          properties:
                            apiVersion:
                              type: string
                            fieldPath:
                              type: string
                          type: object
                        fileKeyRef:
                          properties:
                            key:
                              type: string
                            optional:
                              type: boolean
                            path:
                              type: string
                            volumeName:
                              type: string
                          type: object
                        resourceFieldRef:
                          properties:
                            containerName:
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                              x-kubernetes-int-or-string: true
                            resource:
                              type: string
                          type: object
                        secretKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              type: string
                            optional:
                              type: boolean
                          type: object
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              execution:
                description: 'Where it runs: on an agent, as a Job, or as a Job only
                  when it names an image, secrets or volumes (auto). Default: the
                  cluster''s executor.execution, else auto.'
                enum:
                - agent
                - auto
                - job
                type: string
              executor:
                default: shell
                description: 'How the task is executed: shell runs a script, and llm
                  gives a prompt to a language model. Default shell. http and plugin
                  are not planned, and such a task fails at once.'
                enum:
                - http
                - llm
                - plugin
                - shell
                type: string
              executorImage:
                description: Image to run it in; it makes the task a Job.
                maxLength: 1024
                minLength: 1
                type: string
              executorRuntime:
                description: 'Whether that image contains the swarm''s agent (live
                  progress, checkpoints) or not (foreign). With inject, the agent
                  is added to it. Default: agent for the release''s own images.'
                enum:
                - agent
                - foreign
                - inject
                type: string
              failFast:
                description: 'Whether the first subtask that fails ends the others;
                  false: what does not depend on it goes on, and the task fails in
                  the end. Default true.'
                type: boolean
              flex:
                description: Whether calls of language models use the flex tier of
                  OpenAI or Gemini, which costs half as much and may take minutes
                  for each call. A model without that tier is refused. It also applies
                  to the calls of scripts, and to the tasks that this one submits.
                type: boolean
              heartbeatTimeout:
                description: 'How long a running script may say nothing (no output,
                  progress or checkpoint), for example 5m; then the attempt is ended.
                  Default: no limit.'
                maxLength: 32
                pattern: ^([0-9]+(ms|s|m|h|d))+$
                type: string
              inputs:
                description: Files for the working directory of every step. swarm
                  task diff prints what the task has changed in them.
                items:
                  properties:
                    configMap:
                      description: A ConfigMap, with one file for each key.
                      properties:
                        name:
                          description: Its name.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                      required:
                      - name
                      type: object
                    git:
                      description: The files of one commit, with those of its submodules
                        on the same server, and without .git.
                      properties:
                        ref:
                          description: 'A branch, a tag or a full commit ID, which
                            is resolved once for each task. Default: HEAD.'
                          maxLength: 253
                          pattern: ^[^-+^:* ][^:* ]*$
                          type: string
                        secretRef:
                          description: Secret with the key password or token, and
                            optionally username.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                          required:
                          - name
                          type: object
                        url:
                          description: Its URL with http or https, without a user
                            or password.
                          maxLength: 2048
                          pattern: ^https?://[^/@ ]+/[^ ]*$
                          type: string
                      required:
                      - url
                      type: object
                    path:
                      description: 'Folder below the working directory that gets the
                        files. Default: the working directory itself.'
                      maxLength: 512
                      type: string
                    upload:
                      description: A zip file in the shared memory, as the option
                        --input stores it.
                      pattern: ^sha256:[0-9a-f]{64}$
                      type: string
                  type: object
                maxItems: 16
                type: array
              languageModels:
                description: 'Names from the SwarmCluster''s languageModels, the cheapest
                  first. Candidates that take turns use them in this order, and other
                  steps use the last. Default: each agent''s own model, and with consensus.inTurn
                  the SwarmCluster''s defaultLanguageModels.'
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 8
                type: array
              network:
                description: Whether commands in the sandbox have the network. By
                  default only the set-up on the unchanged inputs has it, and the
                  task stops if its check seems to need it. With false, the task goes
                  on.
                type: boolean
              nodeSelector:
                additionalProperties:
                  type: string
                description: Labels that the Job's node must have.
                type: object
              onExit:
                description: A script that runs once after any end, with SWARM_PHASE,
                  SWARM_REASON and SWARM_MESSAGE. A failed task stays failed.
                maxLength: 262144
                minLength: 1
                type: string
              parameters:
                additionalProperties:
                  type: string
                description: Values for the task, given to a script as environment
                  variables.
                maxProperties: 256
                type: object
              persistentVolumes:
                description: Volumes; they make the task a Job, are kept between attempts
                  and are deleted with the task.
                items:
                  properties:
                    accessMode:
                      description: 'Default: ReadWriteMany for a volume that a cluster''s
                        agents share, else ReadWriteOnce.'
                      enum:
                      - ReadOnlyMany
                      - ReadWriteMany
                      - ReadWriteOnce
                      - ReadWriteOncePod
                      type: string
                    mountPath:
                      description: Absolute path at which it is mounted.
                      maxLength: 512
                      type: string
                      x-kubernetes-validations:
                      - message: mountPath must be an absolute path without a colon,
                          for example /data
                        rule: self.startsWith('/') && !self.contains(':')
                    name:
                      description: Name of the volume; lower-case letters, digits
                        and hyphens.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    size:
                      anyOf:
                      - type: integer
                      - type: string
                      description: Size to claim, for example 10Gi.
                      pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                      x-kubernetes-int-or-string: true
                    storageClass:
                      description: 'Storage class; default: the cluster''s.'
                      type: string
                  required:
                  - mountPath
                  - name
                  - size
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              preferredSpecialization:
                description: Subjects, such as machine learning. Of the free agents
                  that match, one with most of them in its specialization gets the
                  task.
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 64
                type: array
              priority:
                anyOf:
                - type: integer
                - type: string
                description: 0 to 100, or low (25), medium (50), high (75) or critical
                  (100); higher goes first. Default 50.
                maximum: 100.0
                minimum: 0.0
                pattern: ^(low|medium|high|critical|100|[0-9]{1,2})$
                x-kubernetes-int-or-string: true
              protect:
                description: Patterns in the syntax of .gitignore, such as tests/.
                  A step or a candidate that adds, changes or deletes such a file
                  among the inputs fails.
                items:
                  maxLength: 512
                  minLength: 1
                  type: string
                maxItems: 32
                type: array
              pullRequest:
                description: Delivers the patch as a pull request. The task needs
                  exactly one input from git, or repositories.
                properties:
                  allowCiChanges:
                    description: Whether a patch may change the definitions of CI,
                      which then run with the secrets of the repository. Default false.
                    type: boolean
                  author:
                    description: 'The author and committer of the commit, written
                      as Name <address>, for servers that accept only known authors.
                      Default: Swarm <swarm@noreply.invalid>.'
                    maxLength: 300
                    pattern: ^[^<>\s][^<>\n]* <[^<>@\s]+@[^<>@\s]+>$
                    type: string
                  base:
                    description: 'The branch into which it is to be merged. Default:
                      the ref of the input, else the default branch.'
                    maxLength: 253
                    minLength: 1
                    type: string
                  branch:
                    description: 'The branch with the patch. Without number, it begins
                      with swarm/. Default: one that follows from the name and the
                      UID of the task.'
                    maxLength: 200
                    type: string
                  draft:
                    description: Whether it is opened as a draft. Default true.
                    type: boolean
                  issue:
                    description: The number of an issue that merging it closes.
                    minimum: 1.0
                    type: integer
                  labels:
                    description: Labels that it gets.
                    items:
                      maxLength: 50
                      minLength: 1
                      type: string
                    maxItems: 16
                    type: array
                  maxOpen:
                    description: 'With repositories.issueLabel: further issues wait
                      while a repository has this many open pull requests of the swarm.
                      Default 10.'
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                  number:
                    description: 'The number of an open pull request that gets the
                      patch as one further commit. It needs branch, and the ref of
                      the input has to be that branch or its last commit. Default:
                      a new pull request.'
                    minimum: 1.0
                    type: integer
                  secretRef:
                    description: 'Secret with a token that may write. It reaches no
                      agent. Default: the Secret of the repository.'
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  title:
                    description: 'Its title. Default: the first line of the prompt,
                      or the name of the task.'
                    maxLength: 200
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: branch has to be swarm/ and a name of letters, digits,
                    - and _, unless number names an open pull request
                  rule: has(self.number) || !has(self.branch) || self.branch.matches('^swarm/[A-Za-z0-9][A-Za-z0-9_-]*$')
                - message: number needs branch, which names the branch of that pull
                    request
                  rule: '!has(self.number) || has(self.branch)'
              queueTimeout:
                description: 'How long it may wait for an agent, for example 1h. Default:
                  no limit.'
                maxLength: 32
                pattern: ^([0-9]+(ms|s|m|h|d))+$
                type: string
              repositories:
                description: Makes this a template, which creates one task for each
                  repository, with that repository as its input.
                properties:
                  branches:
                    description: 'With reviews: the branches that may get such a commit,
                      besides those below swarm/. A * stands for any characters, as
                      in renovate/*. CI then runs a model''s code on them.'
                    items:
                      maxLength: 200
                      minLength: 1
                      type: string
                    maxItems: 32
                    type: array
                  issueLabel:
                    description: Runs once for each open issue on which a person with
                      write access has set this label. The task gets the issue in
                      the parameter issue. It needs schedule, pullRequest and a budget.
                    maxLength: 50
                    minLength: 1
                    pattern: ^[^,]+$
                    type: string
                  logs:
                    description: 'With reviews: whether the model gets the ends of
                      the logs of failed CI jobs. They then go to its provider. Default
                      false.'
                    type: boolean
                  maintainers:
                    description: 'With issueLabel: the user names of the only people
                      whose labels and comments count. Default: everybody who may
                      push.'
                    items:
                      maxLength: 255
                      minLength: 1
                      type: string
                    maxItems: 200
                    type: array
                  parallelism:
                    description: How many of its tasks run at the same time. Default
                      4.
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                  reviews:
                    description: 'With issueLabel: whether the label on a pull request,
                      or a review that requests changes on one of the swarm''s, starts
                      a task that adds one commit to it. Default false.'
                    type: boolean
                  secretRef:
                    description: Secret with the key token or password, and optionally
                      username. All repositories then have to be on one host.
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    required:
                    - name
                    type: object
                  urls:
                    description: Their URLs with http or https, without a user or
                      password.
                    items:
                      maxLength: 512
                      pattern: ^https?://[^/@ ]+/[^ ?#]+$
                      type: string
                    maxItems: 1000
                    minItems: 1
                    type: array
                required:
                - urls
                type: object
              requiredCapabilities:
                description: What an agent must be able to do; all of them.
                items:
                  maxLength: 253
                  type: string
                maxItems: 64
                type: array
              rerun:
                description: Runs the task again after it has ended.
                properties:
                  all:
                    description: Whether the steps that have completed run again too.
                      Default false.
                    type: boolean
                  from:
                    description: Name of a suspended copy of this task, whose corrected
                      scripts and prompts are taken for the steps that have not completed.
                    maxLength: 253
                    minLength: 1
                    type: string
                  items:
                    description: Items, subtasks or SUBTASK/ITEM that run again even
                      if they have completed or have a result that is kept for reuse.
                      So do the steps that depend on them.
                    items:
                      type: string
                    maxItems: 10000
                    type: array
                  number:
                    description: Raise it above status.rerun to run the task again.
                      Before the task has ended that has no effect.
                    maximum: 2.147483647E9
                    minimum: 1.0
                    type: integer
                  parameters:
                    additionalProperties:
                      type: string
                    description: They are added to the task's parameters, and replace
                      those of the same names.
                    maxProperties: 256
                    type: object
                  repairs:
                    description: 'How often the candidates may repair their patches
                      in this rerun. Default: 0 if stored patches are checked again,
                      else consensus.repairs.'
                    maximum: 10.0
                    minimum: 0.0
                    type: integer
                required:
                - number
                type: object
              resources:
                description: Resource requests of the Job.
                properties:
                  cpu:
                    anyOf:
                    - type: integer
                    - type: string
                    description: CPU, for example 500m or 2.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  gpu:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Number of whole GPUs (nvidia.com/gpu), for example
                      1.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  memory:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Memory, for example 512Mi or 4Gi.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                type: object
              result:
                description: Where the result is stored.
                properties:
                  memoryKey:
                    description: 'Key under which the result is kept in the swarm''s
                      memory, in the namespace tasks. Default: only status.result.'
                    maxLength: 512
                    minLength: 1
                    type: string
                type: object
              resume:
                description: Whether a new attempt starts from the last checkpoint.
                  Default false, with executor llm true.
                type: boolean
              retries:
                description: Retries after a failed or lost attempt.
                properties:
                  backoff:
                    description: Pause before the first retry, for example 1s; it
                      doubles up to 1m, with jitter. Default 1s.
                    maxLength: 32
                    pattern: ^([0-9]+(ms|s|m|h|d))+$
                    type: string
                  limit:
                    description: Further attempts after the first, 0 to 100. Default
                      3.
                    maximum: 100.0
                    minimum: 0.0
                    type: integer
                  onLost:
                    description: Whether an attempt that was lost with its agent is
                      done again; never is for work that must not run twice. Default
                      retry.
                    enum:
                    - never
                    - retry
                    type: string
                type: object
              reuse:
                description: A name under which the results of completed items are
                  kept for 100 days. A later task with this name runs only the items
                  that are new, have failed or differ.
                maxLength: 63
                minLength: 1
                pattern: ^[A-Za-z0-9][A-Za-z0-9._-]*$
                type: string
              sandbox:
                description: 'Whether scripts and a model''s shell run in a sandbox.
                  Default: a model''s shell, the checks of its work, and the scripts
                  that get its files.'
                type: boolean
              schedule:
                description: Makes this a template, which does not run itself but
                  creates a task for each run.
                properties:
                  concurrencyPolicy:
                    description: 'If the last run has not ended: Allow starts the
                      next one beside it, Forbid waits for its end, and Replace deletes
                      it. Default Allow.'
                    enum:
                    - Allow
                    - Forbid
                    - Replace
                    type: string
                  cron:
                    description: Minute, hour, day of the month, month and day of
                      the week, for example */5 * * * *; or @hourly, @daily, @weekly,
                      @monthly, @yearly or an interval such as @every 90m.
                    maxLength: 256
                    minLength: 1
                    type: string
                  keep:
                    description: How many completed runs are kept, and how many failed
                      or cancelled ones. Default 3. In addition, a run from swarm
                      task submit --from is kept for an hour after its end.
                    maximum: 1000.0
                    minimum: 0.0
                    type: integer
                  startingDeadline:
                    description: 'How late a run may still start, for example 10m.
                      Default: no limit.'
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                  timeZone:
                    description: For example Europe/Berlin. Default UTC.
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - cron
                type: object
              secrets:
                description: Secrets mounted as files; they make the task a Job.
                items:
                  properties:
                    mountPath:
                      description: 'Absolute path of the folder that holds its keys
                        as files. Default: /secrets/<name>.'
                      maxLength: 512
                      type: string
                      x-kubernetes-validations:
                      - message: mountPath must be an absolute path without a colon,
                          for example /secrets/gcp
                        rule: self.startsWith('/') && !self.contains(':')
                    name:
                      description: Name of the Secret.
                      maxLength: 253
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              setup:
                description: A bash script that installs dependencies in the working
                  directory before each step. Later commands get the variables that
                  it exports, and its files stay out of the patch.
                maxLength: 262144
                minLength: 1
                type: string
              startTimeout:
                description: How long an assigned agent may take to begin, for example
                  60s. Default 60s, for a Job 10m.
                maxLength: 32
                pattern: ^([0-9]+(ms|s|m|h|d))+$
                type: string
              strategy:
                description: 'How its parts are done: parallel, sequential, adaptive
                  or consensus. Default: the cluster''s.'
                enum:
                - adaptive
                - consensus
                - parallel
                - sequential
                type: string
              subtasks:
                description: Steps of the task, a graph by dependsOn; at most 64.
                items:
                  properties:
                    agentType:
                      description: 'Type that an agent must have. Default: the task''s.'
                      maxLength: 63
                      minLength: 1
                      type: string
                    answer:
                      description: 'JSON Schema that the model''s answer has to fit.
                        Default: any text.'
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    dependsOn:
                      description: Steps that must be complete first; at most 16.
                      items:
                        maxLength: 63
                        type: string
                      maxItems: 16
                      type: array
                    executor:
                      description: 'How it is executed: shell or llm. Default: the
                        task''s executor.'
                      enum:
                      - http
                      - llm
                      - plugin
                      - shell
                      type: string
                    items:
                      description: The step is done once for each of these, in the
                        variable ITEM; not at all when there are none. All steps of
                        a task together have at most 10,000 runs and 1 MiB of items.
                      items:
                        maxLength: 253
                        x-kubernetes-int-or-string: true
                      maxItems: 10000
                      type: array
                    itemsFrom:
                      description: Name of the subtask whose result lists the items,
                        as a JSON array or one on each line. The step depends on it.
                      maxLength: 63
                      minLength: 1
                      type: string
                    name:
                      description: Name of the step.
                      maxLength: 63
                      minLength: 1
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    optional:
                      description: Whether the task goes on when it fails. Default
                        false.
                      type: boolean
                    parallelism:
                      description: 'Most of its items at once. Default: no limit.'
                      maximum: 10000.0
                      minimum: 1.0
                      type: integer
                    strategy:
                      description: 'How this step is done. Default: by one agent.
                        consensus is not planned for a subtask, and such a task fails
                        at once.'
                      enum:
                      - adaptive
                      - consensus
                      - parallel
                      - sequential
                      type: string
                    task:
                      description: The script or the prompt.
                      maxLength: 262144
                      minLength: 1
                      type: string
                    when:
                      description: 'CEL expression over steps (by name: phase, result,
                        results) and parameters, for example steps.build.result ==
                        ''ok''; the step is skipped when it is false. Default: always.'
                      maxLength: 4096
                      minLength: 1
                      type: string
                  required:
                  - name
                  - task
                  type: object
                  x-kubernetes-validations:
                  - message: dependsOn must not name the subtask itself
                    rule: '!has(self.dependsOn) || !(self.name in self.dependsOn)'
                  - message: itemsFrom has to name another subtask, and does not go
                      with items
                    rule: '!has(self.itemsFrom) || (!has(self.items) && self.itemsFrom
                      != self.name)'
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: dependsOn may only name subtasks of the same task
                  rule: self.all(step, !has(step.dependsOn) || step.dependsOn.all(d,
                    self.exists(other, other.name == d)))
                - message: itemsFrom may only name a subtask of the same task
                  rule: self.all(step, !has(step.itemsFrom) || self.exists(other,
                    other.name == step.itemsFrom))
              suspend:
                description: Whether the task is suspended; a running attempt is stopped,
                  which does not count as a retry. Default false.
                type: boolean
              task:
                description: The script (executor shell) or the prompt (executor llm).
                  With subtasks it runs last, with their results.
                maxLength: 262144
                minLength: 1
                type: string
              timeout:
                description: 'How long an attempt may run, for example 10m. Default:
                  no limit.'
                maxLength: 32
                pattern: ^([0-9]+(ms|s|m|h|d))+$
                type: string
              tolerations:
                description: Taints of nodes that the Job tolerates.
                items:
                  properties:
                    effect:
                      type: string
                    key:
                      type: string
                    operator:
                      type: string
                    tolerationSeconds:
                      type: integer
                    value:
                      type: string
                  type: object
                maxItems: 32
                type: array
              tools:
                description: 'Tools that the model may use: shell, files, memory,
                  findings, agents, tasks, or names from the SwarmCluster''s tools.'
                items:
                  maxLength: 63
                  type: string
                maxItems: 32
                type: array
              ttlSecondsAfterFinished:
                description: 'Seconds after its end at which the task is deleted.
                  Default: never.'
                maximum: 2.147483647E9
                minimum: 0.0
                type: integer
              unmasked:
                description: Names of variables from Secrets whose values are not
                  masked, such as a user name.
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 256
                type: array
            type: object
            x-kubernetes-validations:
            - message: task is required where there are no subtasks
              rule: has(self.task) || (has(self.subtasks) && self.subtasks.size()
                > 0)
            - message: 'strategy consensus does not go with subtasks: their effects
                would happen several times'
              rule: '!has(self.strategy) || self.strategy != ''consensus'' || !has(self.subtasks)
                || self.subtasks.size() == 0'
            - message: 'strategy consensus does not go with a Job (execution: job,
                executorImage, secrets or persistentVolumes), whose effects would
                happen several times'
              rule: '!has(self.strategy) || self.strategy != ''consensus'' || !((has(self.execution)
                && self.execution == ''job'') || has(self.executorImage) || (has(self.secrets)
                && self.secrets.size() > 0) || (has(self.persistentVolumes) && self.persistentVolumes.size()
                > 0))'
            - message: reuse keeps only the results of items, so it goes with neither
                artifacts nor candidates
              rule: '!has(self.reuse) || !((has(self.artifacts) && self.artifacts.size()
                > 0) || (has(self.strategy) && self.strategy == ''consensus''))'
            - message: schedule cannot be added or removed; apply the task under another
                name
              rule: has(self.schedule) == has(oldSelf.schedule)
            - message: repositories cannot be added or removed; apply the task under
                another name
              rule: has(self.repositories) == has(oldSelf.repositories)
          status:
            description: What is so, written by the operators.
            properties:
              assignedAgents:
                description: Names of the agents that do it, or did it last.
                items:
                  type: string
                type: array
              attempts:
                description: Attempts begun.
                type: integer
              checkpoint:
                description: The last checkpoint.
                properties:
                  number:
                    description: Number of the checkpoint, counted over all attempts.
                    type: integer
                  reference:
                    description: Where it is kept when it is too large for the ledger.
                    type: string
                  takenAt:
                    description: When it was taken (RFC 3339).
                    type: string
                type: object
              clusterUid:
                description: UID of the SwarmCluster that adopted this resource; it
                  never changes once set.
                type: string
              codes:
                description: 'Stable codes for what the message and the warnings say:
                  AgentsBusy, WaitingForService, KeyRefused, CheckLacksDependency,
                  CheckLacksNetwork, BudgetSpent or PullRequestConflicts. A later
                  release may add others.'
                items:
                  type: string
                type: array
              conditions:
                description: Current conditions, one for each type.
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                    message:
                      type: string
                    observedGeneration:
                      type: integer
                    reason:
                      type: string
                    status:
                      type: string
                    type:
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              corrections:
                additionalProperties:
                  type: string
                description: The scripts and prompts that a retry has put in the place
                  of those in the spec.
                type: object
              data:
                description: What a task that has ended has produced besides its result.
                items:
                  properties:
                    bytes:
                      description: Their size together.
                      type: integer
                    kind:
                      description: artifacts, changes, result, conversation or log.
                      type: string
                    pieces:
                      description: 'How many there are: one for each step, and for
                        logs one for each attempt.'
                      type: integer
                  type: object
                type: array
              decidedApprovals:
                description: Who has approved or rejected its calls of tools, oldest
                  first.
                items:
                  properties:
                    approved:
                      description: False if it was rejected.
                      type: boolean
                    at:
                      description: When it was decided (RFC 3339).
                      type: string
                    by:
                      description: The name that the client gave for its person.
                      type: string
                    calls:
                      description: Usually 1. Beyond 200 entries, one also counts
                        earlier ones with the same tool, decision and person.
                      type: integer
                    id:
                      description: The ID of the call.
                      type: string
                    tool:
                      description: The name of the tool.
                      type: string
                  type: object
                type: array
              decision:
                description: What the agents have decided that did it together.
                properties:
                  margin:
                    description: By how much of the votes the first answer leads,
                      0 to 1.
                    type: string
                  outcome:
                    description: Selected, NoMajority, Tied, NoQuorum, Vetoed or Cancelled.
                    type: string
                  winner:
                    description: The candidate whose patch was chosen, such as candidate/0.
                    type: string
                type: object
              decisionId:
                description: The decision that was taken on it.
                type: string
              duration:
                description: From start to end, for example 1m30s.
                type: string
              exitCode:
                description: Exit code of the script.
                type: integer
              finishedAt:
                description: When it ended (RFC 3339).
                type: string
              items:
                description: 'Of a task with items that has ended: how many items
                  it has, how many have failed, and how many are to check.'
                properties:
                  failed:
                    description: Items that have run and failed.
                    type: integer
                  firstFailure:
                    description: 'If the task has failed because a subtask has: the
                      message without the count of failed items.'
                    type: string
                  toCheck:
                    description: 'With spec.each.sources: items whose answers are
                      to check.'
                    type: integer
                  toCheckWarning:
                    description: The warning that counts the items to check.
                    type: string
                  total:
                    description: The items of all subtasks.
                    type: integer
                type: object
              jobName:
                description: Name of the Job of the last attempt.
                type: string
              ledgerUid:
                description: Its UID in the swarm's APIs, if a restore has brought
                  it back under another metadata.uid.
                type: string
              lostWork:
                description: Run time of attempts that ended without a result since
                  their last checkpoint, for example 12s.
                type: string
              message:
                description: Last message of the task, or why it waits or failed.
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              phase:
                description: Pending, Running, Suspended, Completed, Failed or Cancelled;
                  the last three are final, unless spec.rerun asks for another run.
                enum:
                - Cancelled
                - Completed
                - Failed
                - Pending
                - Running
                - Suspended
                type: string
              placedBy:
                description: The model whose learned costs have chosen one of these
                  agents.
                type: string
              progress:
                description: Percent done, as the task itself reports.
                type: integer
              proof:
                description: 'Of a vote on patches: whether the patch that has won
                  is proven.'
                properties:
                  expectations:
                    description: The lines of existing tests that the patch changes,
                      as a diff, unless it removes or skips tests.
                    type: string
                  message:
                    description: The verdict as a sentence.
                    type: string
                  proven:
                    description: Whether the check fails without the patch's fix,
                      and passes with it.
                    type: boolean
                  reason:
                    description: If it is proven, TestsFailWithoutFix or CheckFailedBefore.
                      Otherwise NoTest, OnlyTests, TestsPassWithoutFix, TestsProtected,
                      InseparableTests, FailureMayBeUnrelated, FlakyCheck, Inconclusive,
                      NoBaseline, NoCheck, CorrectsTests, AsRequested, ReviewerObjects,
                      ChangesTests, WeakensCheck, DropsCode or NoChanges.
                    type: string
                  review:
                    description: 'If the patch had a review: Accepted, Objected or
                      Unanswered. The message has an objection.'
                    type: string
                  tests:
                    description: The first 8 of the patch's test files, if the check
                      has run with them alone.
                    items:
                      type: string
                    type: array
                type: object
              pullRequest:
                description: 'Of a task with spec.pullRequest: its delivery.'
                properties:
                  base:
                    description: The branch into which it is to be merged.
                    type: string
                  branch:
                    description: The branch with the patch.
                    type: string
                  commit:
                    description: The commit with the patch.
                    type: string
                  committedAt:
                    description: When the work was done (RFC 3339). The commit has
                      this time, so that a repeated delivery makes the same commit.
                    type: string
                  number:
                    description: Its number in the repository.
                    type: integer
                  state:
                    description: 'Refused: the work has not begun. Delivering: the
                      work is done. Then Delivered, NoChanges or Failed.'
                    enum:
                    - Delivered
                    - Delivering
                    - Failed
                    - NoChanges
                    - Refused
                    type: string
                  url:
                    description: Its web page.
                    type: string
                type: object
              repositories:
                description: 'Of a template with spec.repositories: the numbers of
                  its tasks.'
                properties:
                  cancelled:
                    description: Those that were cancelled or deleted.
                    type: integer
                  completed:
                    description: Those that have completed.
                    type: integer
                  created:
                    description: Those that have been created, in the order of the
                      URLs.
                    type: integer
                  failed:
                    description: Those that have failed.
                    type: integer
                  pending:
                    description: Those that have not ended, including those that have
                      not been created.
                    type: integer
                  pullRequests:
                    description: Those that have delivered a pull request.
                    type: integer
                  total:
                    description: All of them.
                    type: integer
                  undelivered:
                    description: Those whose work is done, and whose delivery has
                      failed.
                    type: integer
                type: object
              rerun:
                description: The spec.rerun.number that this status describes.
                type: integer
              result:
                description: 'The result: a script''s stdout, or what it set. A large
                  one is stored in the shared memory.'
                type: string
              resultTruncated:
                description: Whether only head and tail of the result were kept.
                type: boolean
              resumeCount:
                description: Attempts that started from a checkpoint.
                type: integer
              reuse:
                description: 'Of a task with spec.reuse that has ended: how many items
                  were reused, and how many ran.'
                properties:
                  ran:
                    description: Items that have run.
                    type: integer
                  reused:
                    description: Items that have taken a stored result.
                    type: integer
                type: object
              schedule:
                description: 'Of a template: its last and its next run.'
                properties:
                  lastRun:
                    description: Name of the SwarmTask of that run.
                    type: string
                  lastRunAt:
                    description: When the last run that was started was due (RFC 3339).
                    type: string
                  nextRunAt:
                    description: When the next run is due (RFC 3339).
                    type: string
                  resumedAt:
                    description: When its times were last changed, or when it was
                      first resumed after a restore (RFC 3339). No run that was due
                      earlier starts.
                    type: string
                  reviewsSince:
                    description: When repositories.reviews was turned on (RFC 3339).
                      Earlier labels and reviews on pull requests start nothing.
                    type: string
                  times:
                    description: The cron expression and the time zone that are in
                      effect.
                    type: string
                type: object
              startedAt:
                description: When the first attempt began (RFC 3339).
                type: string
              strategy:
                description: 'With strategy adaptive: what was chosen for it.'
                properties:
                  chosen:
                    description: parallel, sequential or consensus.
                    type: string
                  reason:
                    description: Why, by what earlier runs have shown.
                    type: string
                type: object
              subtasks:
                description: Where each subtask stands, in the order of the spec.
                items:
                  properties:
                    agents:
                      description: Names of the agents that do it, or did it last.
                      items:
                        type: string
                      type: array
                    done:
                      description: Steps that have ended, for example 3/10.
                      type: string
                    message:
                      description: Why it did not end well.
                      type: string
                    name:
                      description: Its name.
                      type: string
                    phase:
                      description: Blocked, Pending, Running, Completed, Skipped,
                        Failed or Cancelled.
                      type: string
                  type: object
                type: array
              traceId:
                description: ID of the trace that covers the whole task.
                type: string
              usage:
                description: Its usage of language models.
                properties:
                  cachedTokens:
                    description: Input tokens that the provider read from its cache.
                    type: integer
                  calls:
                    description: Calls that a provider has answered.
                    type: integer
                  cost:
                    description: Cost of all calls; absent unless all had a price
                      in the same currency.
                    type: number
                  costBasis:
                    description: Currency of the cost, and whether it is an estimate.
                    properties:
                      currency:
                        description: USD; absent if the swarm's prices name no currency.
                        type: string
                      estimatedTokens:
                        description: Whether the cost is estimated from the length
                          of a text, because a provider reported no tokens.
                        type: boolean
                      pricesOf:
                        description: Date of the table of prices, if the cost is estimated
                          from it.
                        type: string
                    type: object
                  inputTokens:
                    description: Tokens that were sent, including the cached ones.
                    type: integer
                  models:
                    description: The same for each model that has answered.
                    items:
                      properties:
                        cachedTokens:
                          description: Input tokens that the provider read from its
                            cache.
                          type: integer
                        calls:
                          description: Calls of this model.
                          type: integer
                        cost:
                          description: Cost of these calls; absent unless all had
                            a price.
                          type: number
                        costBasis:
                          description: Currency of the cost, and whether it is an
                            estimate.
                          properties:
                            currency:
                              description: USD; absent if the swarm's prices name
                                no currency.
                              type: string
                            estimatedTokens:
                              description: Whether the cost is estimated from the
                                length of a text, because a provider reported no tokens.
                              type: boolean
                            pricesOf:
                              description: Date of the table of prices, if the cost
                                is estimated from it.
                              type: string
                          type: object
                        inputTokens:
                          description: Tokens that were sent, including the cached
                            ones.
                          type: integer
                        model:
                          description: Name of the model. That of a fallback is followed
                            by its provider's host.
                          type: string
                        outputTokens:
                          description: Tokens that the model wrote, including its
                            reasoning.
                          type: integer
                      type: object
                    type: array
                  outputTokens:
                    description: Tokens that the model wrote, including its reasoning.
                    type: integer
                type: object
              warnings:
                description: What was cut, dropped, masked or ignored.
                items:
                  type: string
                type: array
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: a task that has begun keeps its spec, except priority, suspend,
            cancel, rerun, budget, unmasked, pullRequest and ttlSecondsAfterFinished;
            delete it and apply it again, or apply it under another name
          rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) && !has(oldSelf.status.finishedAt)
            || (has(self.spec.agentSelector) ? has(oldSelf.spec.agentSelector) &&
            self.spec.agentSelector == oldSelf.spec.agentSelector : !has(oldSelf.spec.agentSelector))
            && (has(self.spec.agentType) ? has(oldSelf.spec.agentType) && self.spec.agentType
            == oldSelf.spec.agentType : !has(oldSelf.spec.agentType)) && (has(self.spec.answer)
            ? has(oldSelf.spec.answer) && self.spec.answer == oldSelf.spec.answer
            : !has(oldSelf.spec.answer)) && (has(self.spec.approve) ? has(oldSelf.spec.approve)
            && self.spec.approve == oldSelf.spec.approve : !has(oldSelf.spec.approve))
            && (has(self.spec.artifacts) ? has(oldSelf.spec.artifacts) && self.spec.artifacts
            == oldSelf.spec.artifacts : !has(oldSelf.spec.artifacts)) && (has(self.spec.borrow)
            ? has(oldSelf.spec.borrow) && self.spec.borrow == oldSelf.spec.borrow
            : !has(oldSelf.spec.borrow)) && (has(self.spec.checkpoint) ? has(oldSelf.spec.checkpoint)
            && self.spec.checkpoint == oldSelf.spec.checkpoint : !has(oldSelf.spec.checkpoint))
            && (has(self.spec.clusterRef) ? has(oldSelf.spec.clusterRef) && self.spec.clusterRef
            == oldSelf.spec.clusterRef : !has(oldSelf.spec.clusterRef)) && (has(self.spec.consensus)
            ? has(oldSelf.spec.consensus) && self.spec.consensus == oldSelf.spec.consensus
            : !has(oldSelf.spec.consensus)) && (has(self.spec.continues) ? has(oldSelf.spec.continues)
            && self.spec.continues == oldSelf.spec.continues : !has(oldSelf.spec.continues))
            && (has(self.spec.deadline) ? has(oldSelf.spec.deadline) && self.spec.deadline
            == oldSelf.spec.deadline : !has(oldSelf.spec.deadline)) && (has(self.spec.each)
            ? has(oldSelf.spec.each) && self.spec.each == oldSelf.spec.each : !has(oldSelf.spec.each))
            && (has(self.spec.environment) ? has(oldSelf.spec.environment) && self.spec.environment
            == oldSelf.spec.environment : !has(oldSelf.spec.environment)) && (has(self.spec.execution)
            ? has(oldSelf.spec.execution) && self.spec.execution == oldSelf.spec.execution
            : !has(oldSelf.spec.execution)) && (has(self.spec.executor) ? has(oldSelf.spec.executor)
            && self.spec.executor == oldSelf.spec.executor : !has(oldSelf.spec.executor))
            && (has(self.spec.executorImage) ? has(oldSelf.spec.executorImage) &&
            self.spec.executorImage == oldSelf.spec.executorImage : !has(oldSelf.spec.executorImage))
            && (has(self.spec.executorRuntime) ? has(oldSelf.spec.executorRuntime)
            && self.spec.executorRuntime == oldSelf.spec.executorRuntime : !has(oldSelf.spec.executorRuntime))
            && (has(self.spec.failFast) ? has(oldSelf.spec.failFast) && self.spec.failFast
            == oldSelf.spec.failFast : !has(oldSelf.spec.failFast)) && (has(self.spec.flex)
            ? has(oldSelf.spec.flex) && self.spec.flex == oldSelf.spec.flex : !has(oldSelf.spec.flex))
            && (has(self.spec.heartbeatTimeout) ? has(oldSelf.spec.heartbeatTimeout)
            && self.spec.heartbeatTimeout == oldSelf.spec.heartbeatTimeout : !has(oldSelf.spec.heartbeatTimeout))
            && (has(self.spec.inputs) ? has(oldSelf.spec.inputs) && self.spec.inputs
            == oldSelf.spec.inputs : !has(oldSelf.spec.inputs)) && (has(self.spec.languageModels)
            ? has(oldSelf.spec.languageModels) && self.spec.languageModels == oldSelf.spec.languageModels
            : !has(oldSelf.spec.languageModels)) && (has(self.spec.network) ? has(oldSelf.spec.network)
            && self.spec.network == oldSelf.spec.network : !has(oldSelf.spec.network))
            && (has(self.spec.nodeSelector) ? has(oldSelf.spec.nodeSelector) && self.spec.nodeSelector
            == oldSelf.spec.nodeSelector : !has(oldSelf.spec.nodeSelector)) && (has(self.spec.onExit)
            ? has(oldSelf.spec.onExit) && self.spec.onExit == oldSelf.spec.onExit
            : !has(oldSelf.spec.onExit)) && (has(self.spec.parameters) ? has(oldSelf.spec.parameters)
            && self.spec.parameters == oldSelf.spec.parameters : !has(oldSelf.spec.parameters))
            && (has(self.spec.persistentVolumes) ? has(oldSelf.spec.persistentVolumes)
            && self.spec.persistentVolumes == oldSelf.spec.persistentVolumes : !has(oldSelf.spec.persistentVolumes))
            && (has(self.spec.preferredSpecialization) ? has(oldSelf.spec.preferredSpecialization)
            && self.spec.preferredSpecialization == oldSelf.spec.preferredSpecialization
            : !has(oldSelf.spec.preferredSpecialization)) && (has(self.spec.protect)
            ? has(oldSelf.spec.protect) && self.spec.protect == oldSelf.spec.protect
            : !has(oldSelf.spec.protect)) && (has(self.spec.queueTimeout) ? has(oldSelf.spec.queueTimeout)
            && self.spec.queueTimeout == oldSelf.spec.queueTimeout : !has(oldSelf.spec.queueTimeout))
            && (has(self.spec.repositories) ? has(oldSelf.spec.repositories) && self.spec.repositories
            == oldSelf.spec.repositories : !has(oldSelf.spec.repositories)) && (has(self.spec.requiredCapabilities)
            ? has(oldSelf.spec.requiredCapabilities) && self.spec.requiredCapabilities
            == oldSelf.spec.requiredCapabilities : !has(oldSelf.spec.requiredCapabilities))
            && (has(self.spec.resources) ? has(oldSelf.spec.resources) && self.spec.resources
            == oldSelf.spec.resources : !has(oldSelf.spec.resources)) && (has(self.spec.result)
            ? has(oldSelf.spec.result) && self.spec.result == oldSelf.spec.result
            : !has(oldSelf.spec.result)) && (has(self.spec.resume) ? has(oldSelf.spec.resume)
            && self.spec.resume == oldSelf.spec.resume : !has(oldSelf.spec.resume))
            && (has(self.spec.retries) ? has(oldSelf.spec.retries) && self.spec.retries
            == oldSelf.spec.retries : !has(oldSelf.spec.retries)) && (has(self.spec.reuse)
            ? has(oldSelf.spec.reuse) && self.spec.reuse == oldSelf.spec.reuse : !has(oldSelf.spec.reuse))
            && (has(self.spec.sandbox) ? has(oldSelf.spec.sandbox) && self.spec.sandbox
            == oldSelf.spec.sandbox : !has(oldSelf.spec.sandbox)) && (has(self.spec.schedule)
            ? has(oldSelf.spec.schedule) && self.spec.schedule == oldSelf.spec.schedule
            : !has(oldSelf.spec.schedule)) && (has(self.spec.secrets) ? has(oldSelf.spec.secrets)
            && self.spec.secrets == oldSelf.spec.secrets : !has(oldSelf.spec.secrets))
            && (has(self.spec.setup) ? has(oldSelf.spec.setup) && self.spec.setup
            == oldSelf.spec.setup : !has(oldSelf.spec.setup)) && (has(self.spec.startTimeout)
            ? has(oldSelf.spec.startTimeout) && self.spec.startTimeout == oldSelf.spec.startTimeout
            : !has(oldSelf.spec.startTimeout)) && (has(self.spec.strategy) ? has(oldSelf.spec.strategy)
            && self.spec.strategy == oldSelf.spec.strategy : !has(oldSelf.spec.strategy))
            && (has(self.spec.subtasks) ? has(oldSelf.spec.subtasks) && self.spec.subtasks
            == oldSelf.spec.subtasks : !has(oldSelf.spec.subtasks)) && (has(self.spec.task)
            ? has(oldSelf.spec.task) && self.spec.task == oldSelf.spec.task : !has(oldSelf.spec.task))
            && (has(self.spec.timeout) ? has(oldSelf.spec.timeout) && self.spec.timeout
            == oldSelf.spec.timeout : !has(oldSelf.spec.timeout)) && (has(self.spec.tolerations)
            ? has(oldSelf.spec.tolerations) && self.spec.tolerations == oldSelf.spec.tolerations
            : !has(oldSelf.spec.tolerations)) && (has(self.spec.tools) ? has(oldSelf.spec.tools)
            && self.spec.tools == oldSelf.spec.tools : !has(oldSelf.spec.tools))'
    served: true
    storage: true
    subresources:
      status: {}
