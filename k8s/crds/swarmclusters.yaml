# Generated from the types in swarm-api: change those, then run
# mvn test -pl qa/checks,libs/swarm-api -am -Dtest=CrdFilesTest -Dsurefire.failIfNoSpecifiedTests=false -Dcrds.write
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: swarmclusters.swarm.claudeflow.io
spec:
  group: swarm.claudeflow.io
  names:
    kind: SwarmCluster
    categories:
    - swarm
    plural: swarmclusters
    shortNames:
    - swc
    singular: swarmcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.topology
      name: Topology
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: Phase
      priority: 0
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      priority: 0
      type: string
    - jsonPath: .spec.replicas
      name: Wanted
      priority: 0
      type: integer
    - jsonPath: .status.agents.connected
      name: Agents
      priority: 0
      type: integer
    - jsonPath: .status.mesh.leader
      name: Leader
      priority: 1
      type: string
    - jsonPath: .spec.strategy
      name: Strategy
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A whole swarm - its hive-mind, memory, models, scaling and agents.
        properties:
          spec:
            description: What is wanted.
            properties:
              agentTemplate:
                description: Pod settings for the agents that the cluster creates.
                properties:
                  affinity:
                    description: Affinity of the pods, as in a Pod.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  capabilities:
                    description: Capabilities of each agent, for the requiredCapabilities
                      of tasks.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 32
                    type: array
                  cognitivePattern:
                    description: 'How each agent thinks: convergent, divergent, lateral,
                      systems or critical.'
                    enum:
                    - convergent
                    - critical
                    - divergent
                    - lateral
                    - systems
                    type: string
                  env:
                    description: Environment variables.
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
                  image:
                    description: 'Image. Default: the release''s own agent image.'
                    maxLength: 1024
                    type: string
                  injectAgent:
                    description: 'Adds the agent and its Java to each agent''s own
                      image, which needs only glibc and bash. Default false: the image
                      has them.'
                    type: boolean
                  llm:
                    description: Language model for tasks with executor llm.
                    properties:
                      api:
                        description: 'The API that executor llm uses: chat, responses
                          or messages. Default chat.'
                        enum:
                        - chat
                        - messages
                        - responses
                        type: string
                      ca:
                        description: 'Certificates in PEM that the provider''s certificate
                          is checked against. Default: the public authorities.'
                        maxLength: 16384
                        type: string
                      context:
                        description: 'Size of the model''s context in tokens. Default:
                          8192 for a local model, otherwise unknown.'
                        maximum: 1.0E7
                        minimum: 1024.0
                        type: integer
                      endpoint:
                        description: 'Base URL of the provider, for example https://api.openai.com/v1.
                          Default: the swarm runs a local model.'
                        type: string
                      fallbacks:
                        description: Other providers with the same API, which are
                          used in this order during an outage or when a quota is spent.
                        items:
                          properties:
                            ca:
                              description: Certificates in PEM that the provider's
                                certificate is checked against.
                              maxLength: 16384
                              type: string
                            endpoint:
                              description: Base URL of the provider.
                              minLength: 1
                              type: string
                            headers:
                              additionalProperties:
                                type: string
                              description: HTTP headers that are added to all requests.
                              maxProperties: 16
                              type: object
                            model:
                              description: 'Name of the model at this provider. Default:
                                the same as at the first.'
                              type: string
                            secretRef:
                              description: Secret with the provider's key, by default
                                under apiKey.
                              properties:
                                key:
                                  description: 'Key in the Secret. Default: depends
                                    on the field that refers to the Secret.'
                                  type: string
                                name:
                                  description: Name of the Secret.
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              type: object
                          required:
                          - endpoint
                          type: object
                        maxItems: 4
                        type: array
                      headers:
                        additionalProperties:
                          type: string
                        description: HTTP headers that are added to all requests.
                          Keys belong in secretRef.
                        maxProperties: 16
                        type: object
                      instructions:
                        description: Text that is added to the system prompt of executor
                          llm.
                        maxLength: 16384
                        type: string
                      model:
                        description: 'Name of the model at the provider. For a local
                          model, its GGUF file: hf://owner/name/file or https://...'
                        type: string
                      options:
                        description: Fields that are added to requests of that API
                          unless they have them, for example temperature.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      prices:
                        additionalProperties:
                          properties:
                            cacheRead:
                              description: 'Price of a million input tokens that are
                                read from the cache. Default: input.'
                              minimum: 0.0
                              type: number
                            cacheWrite:
                              description: 'Price of a million input tokens that are
                                written to the cache. Default: input.'
                              minimum: 0.0
                              type: number
                            currency:
                              description: USD. A swarm that has a price without a
                                currency uses only such prices, and neither the table
                                of prices nor the costs that providers report.
                              enum:
                              - USD
                              type: string
                            input:
                              description: Price of a million input tokens.
                              minimum: 0.0
                              type: number
                            output:
                              description: Price of a million output tokens.
                              minimum: 0.0
                              type: number
                          required:
                          - input
                          - output
                          type: object
                        description: 'Prices by the name of the model, also for fallbacks
                          and embeddings. Default: the list prices of well-known providers.'
                        maxProperties: 64
                        type: object
                      secretRef:
                        description: Secret with the provider's key, by default under
                          apiKey.
                        properties:
                          key:
                            description: 'Key in the Secret. Default: depends on the
                              field that refers to the Secret.'
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                      takesPdf:
                        description: 'Whether the model gets a PDF as a file, or only
                          its text. Default: true for OpenAI, Azure''s Responses,
                          Anthropic''s Messages and OpenRouter.'
                        type: boolean
                    type: object
                  maxConcurrentTasks:
                    description: 'Steps that each agent runs at once, 1 to 1000. Default:
                      one, and beside it up to 512 conversations without a shell.'
                    maximum: 1000.0
                    minimum: 1.0
                    type: integer
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: Labels that a node must have.
                    type: object
                  resources:
                    description: 'Resource requests of each agent. Default: the resourceProfile''s.'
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
                  securityContext:
                    description: 'Security context of the pods. Default: not root,
                      runtime''s default seccomp profile.'
                    properties:
                      appArmorProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      fsGroup:
                        type: integer
                      fsGroupChangePolicy:
                        type: string
                      runAsGroup:
                        type: integer
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        type: object
                      seccompProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      supplementalGroups:
                        items:
                          type: integer
                        type: array
                      supplementalGroupsPolicy:
                        type: string
                      sysctls:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          type: object
                        type: array
                      windowsOptions:
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        type: object
                    type: object
                  specialization:
                    description: Subjects that each agent is best at, for the preferredSpecialization
                      of tasks.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 32
                    type: array
                  storage:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'Size of a workspace volume for each agent, for example
                      10Gi. Default: none.'
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  tolerations:
                    description: Taints of nodes that the pods tolerate.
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
                  types:
                    additionalProperties:
                      properties:
                        affinity:
                          description: Affinity of the pods, as in a Pod.
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        capabilities:
                          description: Capabilities of each agent, for the requiredCapabilities
                            of tasks. They are added to the template's.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        cognitivePattern:
                          description: 'How each agent thinks: convergent, divergent,
                            lateral, systems or critical. Default: the template''s.'
                          enum:
                          - convergent
                          - critical
                          - divergent
                          - lateral
                          - systems
                          type: string
                        env:
                          description: Environment variables.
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
                        image:
                          description: 'Image. Default: the template''s.'
                          maxLength: 1024
                          type: string
                        llm:
                          description: Language model for tasks with executor llm.
                          properties:
                            api:
                              description: 'The API that executor llm uses: chat,
                                responses or messages. Default chat.'
                              enum:
                              - chat
                              - messages
                              - responses
                              type: string
                            ca:
                              description: 'Certificates in PEM that the provider''s
                                certificate is checked against. Default: the public
                                authorities.'
                              maxLength: 16384
                              type: string
                            context:
                              description: 'Size of the model''s context in tokens.
                                Default: 8192 for a local model, otherwise unknown.'
                              maximum: 1.0E7
                              minimum: 1024.0
                              type: integer
                            endpoint:
                              description: 'Base URL of the provider, for example
                                https://api.openai.com/v1. Default: the swarm runs
                                a local model.'
                              type: string
                            fallbacks:
                              description: Other providers with the same API, which
                                are used in this order during an outage or when a
                                quota is spent.
                              items:
                                properties:
                                  ca:
                                    description: Certificates in PEM that the provider's
                                      certificate is checked against.
                                    maxLength: 16384
                                    type: string
                                  endpoint:
                                    description: Base URL of the provider.
                                    minLength: 1
                                    type: string
                                  headers:
                                    additionalProperties:
                                      type: string
                                    description: HTTP headers that are added to all
                                      requests.
                                    maxProperties: 16
                                    type: object
                                  model:
                                    description: 'Name of the model at this provider.
                                      Default: the same as at the first.'
                                    type: string
                                  secretRef:
                                    description: Secret with the provider's key, by
                                      default under apiKey.
                                    properties:
                                      key:
                                        description: 'Key in the Secret. Default:
                                          depends on the field that refers to the
                                          Secret.'
                                        type: string
                                      name:
                                        description: Name of the Secret.
                                        maxLength: 253
                                        type: string
                                    required:
                                    - name
                                    type: object
                                required:
                                - endpoint
                                type: object
                              maxItems: 4
                              type: array
                            headers:
                              additionalProperties:
                                type: string
                              description: HTTP headers that are added to all requests.
                                Keys belong in secretRef.
                              maxProperties: 16
                              type: object
                            instructions:
                              description: Text that is added to the system prompt
                                of executor llm.
                              maxLength: 16384
                              type: string
                            model:
                              description: 'Name of the model at the provider. For
                                a local model, its GGUF file: hf://owner/name/file
                                or https://...'
                              type: string
                            options:
                              description: Fields that are added to requests of that
                                API unless they have them, for example temperature.
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            prices:
                              additionalProperties:
                                properties:
                                  cacheRead:
                                    description: 'Price of a million input tokens
                                      that are read from the cache. Default: input.'
                                    minimum: 0.0
                                    type: number
                                  cacheWrite:
                                    description: 'Price of a million input tokens
                                      that are written to the cache. Default: input.'
                                    minimum: 0.0
                                    type: number
                                  currency:
                                    description: USD. A swarm that has a price without
                                      a currency uses only such prices, and neither
                                      the table of prices nor the costs that providers
                                      report.
                                    enum:
                                    - USD
                                    type: string
                                  input:
                                    description: Price of a million input tokens.
                                    minimum: 0.0
                                    type: number
                                  output:
                                    description: Price of a million output tokens.
                                    minimum: 0.0
                                    type: number
                                required:
                                - input
                                - output
                                type: object
                              description: 'Prices by the name of the model, also
                                for fallbacks and embeddings. Default: the list prices
                                of well-known providers.'
                              maxProperties: 64
                              type: object
                            secretRef:
                              description: Secret with the provider's key, by default
                                under apiKey.
                              properties:
                                key:
                                  description: 'Key in the Secret. Default: depends
                                    on the field that refers to the Secret.'
                                  type: string
                                name:
                                  description: Name of the Secret.
                                  maxLength: 253
                                  type: string
                              required:
                              - name
                              type: object
                            takesPdf:
                              description: 'Whether the model gets a PDF as a file,
                                or only its text. Default: true for OpenAI, Azure''s
                                Responses, Anthropic''s Messages and OpenRouter.'
                              type: boolean
                          type: object
                        maxConcurrentTasks:
                          description: 'Steps that each agent runs at once, 1 to 1000.
                            Default: the template''s.'
                          maximum: 1000.0
                          minimum: 1.0
                          type: integer
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: 'Labels that a node must have. Default: the
                            template''s.'
                          type: object
                        resources:
                          description: 'Resource requests of each agent. Default:
                            the template''s.'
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
                              description: Number of whole GPUs (nvidia.com/gpu),
                                for example 1.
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
                        securityContext:
                          description: 'Security context of the pods. Default: the
                            template''s.'
                          properties:
                            appArmorProfile:
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                              type: object
                            fsGroup:
                              type: integer
                            fsGroupChangePolicy:
                              type: string
                            runAsGroup:
                              type: integer
                            runAsNonRoot:
                              type: boolean
                            runAsUser:
                              type: integer
                            seLinuxChangePolicy:
                              type: string
                            seLinuxOptions:
                              properties:
                                level:
                                  type: string
                                role:
                                  type: string
                                type:
                                  type: string
                                user:
                                  type: string
                              type: object
                            seccompProfile:
                              properties:
                                localhostProfile:
                                  type: string
                                type:
                                  type: string
                              type: object
                            supplementalGroups:
                              items:
                                type: integer
                              type: array
                            supplementalGroupsPolicy:
                              type: string
                            sysctls:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                type: object
                              type: array
                            windowsOptions:
                              properties:
                                gmsaCredentialSpec:
                                  type: string
                                gmsaCredentialSpecName:
                                  type: string
                                hostProcess:
                                  type: boolean
                                runAsUserName:
                                  type: string
                              type: object
                          type: object
                        specialization:
                          description: Subjects that each agent is best at, for the
                            preferredSpecialization of tasks. They are added to the
                            template's.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        storage:
                          anyOf:
                          - type: integer
                          - type: string
                          description: 'Size of a workspace volume for each agent,
                            for example 10Gi. Default: the template''s.'
                          pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                          x-kubernetes-int-or-string: true
                        tolerations:
                          description: 'Taints of nodes that the pods tolerate. Default:
                            the template''s.'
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
                      type: object
                    description: Overrides by agent type, field by field.
                    maxProperties: 64
                    type: object
                type: object
              artifacts:
                description: 'Where the files that tasks produce are kept. Default:
                  in a folder on a local swarm; elsewhere in the shared memory, up
                  to 64 MiB for each task.'
                properties:
                  path:
                    description: Keeps them in S3, below s3://bucket/prefix/NAMESPACE/NAME,
                      without a limit.
                    maxLength: 512
                    pattern: ^s3://[a-z0-9][a-z0-9.-]*(/[^\s]*)?$
                    type: string
                  size:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Limit of the folder in which a local swarm keeps
                      them, for example 50Gi. Default 10Gi. Other swarms have no folder.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  storage:
                    description: 'The S3 service of the path. Default: Amazon S3 in
                      us-east-1, without credentials.'
                    properties:
                      endpoint:
                        description: 'Address of the service. Default: the provider''s
                          for the region.'
                        maxLength: 1024
                        type: string
                      region:
                        description: Region. Default us-east-1.
                        maxLength: 63
                        type: string
                      secretRef:
                        description: Secret with the keys accessKey, secretKey and
                          optionally sessionToken. Without it, the pod's web identity
                          is used if it has one.
                        properties:
                          key:
                            description: 'Key in the Secret. Default: depends on the
                              field that refers to the Secret.'
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                    type: object
                type: object
              autoscaling:
                description: Automatic scaling of the number of agents, and the mix
                  of their types.
                properties:
                  behavior:
                    description: How fast to scale, as in a HorizontalPodAutoscaler
                      (autoscaling/v2).
                    properties:
                      scaleDown:
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  type: integer
                                type:
                                  type: string
                                value:
                                  type: integer
                              type: object
                            type: array
                          selectPolicy:
                            type: string
                          stabilizationWindowSeconds:
                            type: integer
                          tolerance:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                            x-kubernetes-int-or-string: true
                        type: object
                      scaleUp:
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  type: integer
                                type:
                                  type: string
                                value:
                                  type: integer
                              type: object
                            type: array
                          selectPolicy:
                            type: string
                          stabilizationWindowSeconds:
                            type: integer
                          tolerance:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                            x-kubernetes-int-or-string: true
                        type: object
                    type: object
                  cost:
                    description: Prices and a cost limit for the agents.
                    properties:
                      monthlyBudget:
                        description: Maximum monthly cost of the agents, in the currency
                          of the price table.
                        minimum: 0.0
                        type: number
                      prices:
                        additionalProperties:
                          minimum: 0.0
                          type: number
                        description: Hourly price of an agent by type; the key default
                          is for all other types.
                        maxProperties: 65
                        type: object
                      spot:
                        description: Agents on interruptible nodes.
                        properties:
                          fallback:
                            description: Whether an agent goes to an ordinary node
                              when no interruptible one is available. Default true.
                            type: boolean
                          nodeSelector:
                            additionalProperties:
                              type: string
                            description: Labels of interruptible nodes; taints with
                              these keys are tolerated.
                            maxProperties: 8
                            type: object
                          share:
                            description: Share of agents on interruptible nodes, 0
                              to 1. Default 0.
                            maximum: 1.0
                            minimum: 0.0
                            type: number
                        type: object
                    type: object
                  enabled:
                    description: Whether the number of agents follows the load. Default
                      true.
                    type: boolean
                  manualHold:
                    description: How long a size holds that was set by hand, for example
                      1h. Default 10m.
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                  maxAgents:
                    description: Maximum number of agents, 1 to 10000. Default 10,
                      or minAgents where that is more.
                    maximum: 10000.0
                    minimum: 1.0
                    type: integer
                  metrics:
                    description: Metrics to scale on; the one that requires the most
                      agents is used.
                    items:
                      properties:
                        name:
                          description: Name of a custom metric, for example task_queue_depth.
                          maxLength: 253
                          type: string
                        query:
                          description: PromQL with one result, for a custom metric
                            that is read from prometheusUrl.
                          maxLength: 2048
                          minLength: 1
                          type: string
                        target:
                          anyOf:
                          - type: integer
                          - type: string
                          description: 'Target value: a number, percent for cpu and
                            memory, a quantity, or a duration such as 30s.'
                          pattern: ^[0-9]+([.][0-9]+)?(%|ms|s|m|h|d|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                          x-kubernetes-int-or-string: true
                        type:
                          description: 'Where the value comes from: cpu, memory, or
                            custom (a metric by name).'
                          enum:
                          - cpu
                          - custom
                          - memory
                          type: string
                      required:
                      - target
                      - type
                      type: object
                      x-kubernetes-validations:
                      - message: a metric of type custom needs a name, for example
                          task_queue_depth
                        rule: self.type != 'custom' || has(self.name)
                    maxItems: 32
                    type: array
                  minAgents:
                    description: Minimum number of agents, 0 to 10000. Default 3.
                    maximum: 10000.0
                    minimum: 0.0
                    type: integer
                  prediction:
                    description: Scaling in advance, based on a load forecast.
                    properties:
                      confidence:
                        description: 'Share of forecasts that the real load should
                          stay below, above 0 and below 1. Default: adapted so that
                          1 % of the steps wait more than 2s.'
                        exclusiveMaximum: true
                        exclusiveMinimum: true
                        maximum: 1.0
                        minimum: 0.0
                        type: number
                      horizon:
                        description: 'How far ahead to look, for example 5m; capped
                          at 1h. Default: the time that agents take to start, plus
                          8s.'
                        maxLength: 32
                        pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                        type: string
                      model:
                        description: 'The neural service''s model, used while its
                          forecast error is the smallest. Default: swarm-load.'
                        maxLength: 253
                        type: string
                      season:
                        description: 'Period after which the load repeats, for example
                          1d; capped at 1d. Default: none.'
                        maxLength: 32
                        pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                        type: string
                    type: object
                  prometheusUrl:
                    description: The Prometheus that answers the queries of metrics.
                    maxLength: 1024
                    pattern: ^https?://[^?#@ ]+$
                    type: string
                  secretRef:
                    description: 'A Secret with the credentials for prometheusUrl:
                      a bearer token under the key token, or username and password.'
                    properties:
                      key:
                        description: 'Key in the Secret. Default: depends on the field
                          that refers to the Secret.'
                        type: string
                      name:
                        description: Name of the Secret.
                        maxLength: 253
                        type: string
                    required:
                    - name
                    type: object
                  targetUtilization:
                    description: Target share of busy agents, in percent, 1 to 100.
                      Default 80, or none with prediction.
                    maximum: 100.0
                    minimum: 1.0
                    type: integer
                  topologyRatios:
                    additionalProperties:
                      maximum: 100.0
                      minimum: 0.0
                      type: integer
                    description: Percent of agents by type; the numbers sum to 100.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: topologyRatios must be whole percentages that sum to
                        100
                      rule: '[self.map(t, self[t])].all(shares, shares.sum() == 100)'
                    - message: 'topologyRatios must be keyed by agent types: lower-case
                        letters, digits and hyphens, at most 63'
                      rule: self.all(t, t.size() <= 63 && t.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                  warm:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'Further agents that take steps of any type while
                      no other is free: a number, or a share of maxAgents such as
                      20%.'
                    maximum: 10000.0
                    minimum: 0.0
                    pattern: ^([0-9]{1,4}|([0-9]{1,2}|100)%)$
                    x-kubernetes-int-or-string: true
                  warmResources:
                    description: 'What each warm agent requests; it then also acts
                      as types that request another cpu or memory. Default: the same
                      as its types.'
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
                type: object
                x-kubernetes-validations:
                - message: minAgents must not be larger than maxAgents
                  rule: '!has(self.minAgents) || !has(self.maxAgents) || self.minAgents
                    <= self.maxAgents'
              budget:
                description: Limits on all language model calls of the swarm.
                properties:
                  every:
                    description: 'The period after which the count begins again, for
                      example 24h. Default: never.'
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                  requestsPerMinute:
                    description: 'Requests per minute to each provider. Further ones
                      wait, by priority. Default: no limit.'
                    maximum: 1000000.0
                    minimum: 1.0
                    type: integer
                  tokens:
                    description: 'Input and output tokens together. Default: no limit.'
                    minimum: 0.0
                    type: integer
                type: object
              componentPods:
                additionalProperties:
                  properties:
                    affinity:
                      description: Affinity as in a Pod. It is added to the operator's
                        own rules.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    annotations:
                      additionalProperties:
                        type: string
                      description: Further annotations of the pods.
                      type: object
                    env:
                      description: Further environment variables of all containers.
                        They cannot replace the operator's.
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
                    imagePullSecrets:
                      description: Secrets with the credentials for image registries.
                      items:
                        properties:
                          name:
                            type: string
                        type: object
                      maxItems: 16
                      type: array
                    labels:
                      additionalProperties:
                        type: string
                      description: Further labels of the pods. They cannot replace
                        the operator's.
                      type: object
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: Labels that a node must have.
                      type: object
                    priorityClassName:
                      description: Name of a PriorityClass.
                      maxLength: 253
                      type: string
                    resources:
                      description: Requests and limits of each pod's main container.
                        Other containers get the limits that they lack.
                      properties:
                        limits:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                            x-kubernetes-int-or-string: true
                          description: 'Resource limits, for example {cpu: 2, memory:
                            1Gi}. A limit below the request is raised to it.'
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                            x-kubernetes-int-or-string: true
                          description: 'Resource requests, for example {cpu: 100m,
                            memory: 256Mi}.'
                          type: object
                      type: object
                    runtimeClassName:
                      description: Name of a RuntimeClass.
                      maxLength: 253
                      type: string
                    securityContext:
                      description: Security context of the pods, in place of user,
                        group and fsGroup 1000. With {} the cluster chooses the ids,
                        as OpenShift does. runAsNonRoot and seccompProfile keep their
                        defaults.
                      properties:
                        appArmorProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        fsGroup:
                          type: integer
                        fsGroupChangePolicy:
                          type: string
                        runAsGroup:
                          type: integer
                        runAsNonRoot:
                          type: boolean
                        runAsUser:
                          type: integer
                        seLinuxChangePolicy:
                          type: string
                        seLinuxOptions:
                          properties:
                            level:
                              type: string
                            role:
                              type: string
                            type:
                              type: string
                            user:
                              type: string
                          type: object
                        seccompProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        supplementalGroups:
                          items:
                            type: integer
                          type: array
                        supplementalGroupsPolicy:
                          type: string
                        sysctls:
                          items:
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                            type: object
                          type: array
                        windowsOptions:
                          properties:
                            gmsaCredentialSpec:
                              type: string
                            gmsaCredentialSpecName:
                              type: string
                            hostProcess:
                              type: boolean
                            runAsUserName:
                              type: string
                          type: object
                      type: object
                    serviceAccountAnnotations:
                      additionalProperties:
                        type: string
                      description: Annotations of the pods' ServiceAccounts, for example
                        a cloud's role.
                      type: object
                    storageClass:
                      description: 'Storage class of volumes that name none. A component
                        keeps the class with which it was created. Default: the cluster''s.'
                      maxLength: 253
                      type: string
                    tolerations:
                      description: Taints of nodes that the pods tolerate.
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
                    topologySpreadConstraints:
                      description: As in a Pod. A constraint without a labelSelector
                        selects the pods of the same component.
                      items:
                        properties:
                          labelSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    values:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          matchLabelKeys:
                            items:
                              type: string
                            type: array
                          maxSkew:
                            type: integer
                          minDomains:
                            type: integer
                          nodeAffinityPolicy:
                            type: string
                          nodeTaintsPolicy:
                            type: string
                          topologyKey:
                            type: string
                          whenUnsatisfiable:
                            type: string
                        type: object
                      maxItems: 8
                      type: array
                  type: object
                description: The same settings for the pods of one component, by their
                  label component. They override spec.pods.
                maxProperties: 11
                type: object
                x-kubernetes-validations:
                - message: the components are hivemind, operator, memory, memory-gateway,
                    neural, llm, model-gateway, autoscaler, backup, agent and job
                  rule: self.all(name, name in ['hivemind', 'operator', 'memory',
                    'memory-gateway', 'neural', 'llm', 'model-gateway', 'autoscaler',
                    'backup', 'agent', 'job'])
              consensus:
                description: Voting rules; a task may override each field.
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
              consensusThreshold:
                description: 'Share of the votes needed for a decision, above 0 and
                  at most 1. Default: more than half.'
                exclusiveMinimum: true
                maximum: 1.0
                minimum: 0.0
                type: number
              defaultLanguageModels:
                description: 'Names from languageModels, the cheapest first, for the
                  jobs and the tasks with consensus.inTurn that name none. Default:
                  they use agentTemplate.llm.'
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 8
                type: array
              drainTimeout:
                description: How long a deletion waits for running work, for example
                  30s. Default 30s.
                maxLength: 32
                pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                type: string
              executor:
                description: Defaults for tasks that run as Jobs.
                properties:
                  execution:
                    description: Whether all tasks without spec.execution run as Jobs
                      (job), or only those that name an image, secrets or volumes
                      (auto). Default auto.
                    enum:
                    - auto
                    - job
                    type: string
                  image:
                    description: 'Image of Jobs. Default: the release''s own executor
                      image.'
                    maxLength: 1024
                    type: string
                  persistentVolumes:
                    description: Volumes mounted into every Job.
                    items:
                      properties:
                        accessMode:
                          description: 'Default: ReadWriteMany for a volume that a
                            cluster''s agents share, else ReadWriteOnce.'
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
                          - message: mountPath must be an absolute path without a
                              colon, for example /data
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
                  resources:
                    description: Resource requests of each Job.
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
                  secrets:
                    description: Secrets mounted into every Job.
                    items:
                      properties:
                        mountPath:
                          description: 'Absolute path of the folder that holds its
                            keys as files. Default: /secrets/<name>.'
                          maxLength: 512
                          type: string
                          x-kubernetes-validations:
                          - message: mountPath must be an absolute path without a
                              colon, for example /secrets/gcp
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
                type: object
              hiveMind:
                description: The Raft group that keeps tasks, agents, decisions and
                  knowledge.
                properties:
                  agentLease:
                    description: 'The lease of the swarm''s agents: how soon the work
                      of a lost agent is given to others.'
                    properties:
                      duration:
                        default: 5s
                        description: How long an agent may be silent, for example
                          30s. Default 5s.
                        maxLength: 32
                        pattern: ^([0-9]{1,6}(ms|s|m|h)){1,4}$
                        type: string
                      grace:
                        description: 'Safety margin: an agent that gets no answer
                          stops its steps this long before its lease ends, and they
                          are reassigned this long after it ends. It must cover the
                          time to stop and clock drift. Default: a fifth of the duration.'
                        maxLength: 32
                        pattern: ^([0-9]{1,6}(ms|s|m|h)){1,4}$
                        type: string
                      heartbeat:
                        default: 1s
                        description: Interval of heartbeats, at most half of the duration.
                          Default 1s.
                        maxLength: 32
                        pattern: ^([0-9]{1,6}(ms|s|m|h)){1,4}$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: heartbeat must be at most half of duration, so that
                        one lost heartbeat costs nothing
                      rule: duration(self.heartbeat) + duration(self.heartbeat) <=
                        duration(self.duration)
                    - message: grace must be shorter than duration
                      rule: '!has(self.grace) || duration(self.grace) < duration(self.duration)'
                  backup:
                    description: 'Where backups are kept, and how many. Default: on
                      a volume of 10Gi, the newest 6.'
                    properties:
                      keep:
                        description: How many of the newest scheduled backups are
                          kept, beside one for each day of the last week. Default
                          6.
                        maximum: 1000.0
                        minimum: 1.0
                        type: integer
                      path:
                        description: Keeps the backups in S3 instead of on the volume,
                          below s3://bucket/prefix/NAMESPACE/NAME.
                        maxLength: 512
                        pattern: ^s3://[a-z0-9][a-z0-9.-]*(/[^\s]*)?$
                        type: string
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: Size of the backup volume, for example 50Gi.
                          It outlives the SwarmCluster. Default 10Gi.
                        pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                        x-kubernetes-int-or-string: true
                      storage:
                        description: 'The S3 service of the path. Default: Amazon
                          S3 in us-east-1, without credentials.'
                        properties:
                          endpoint:
                            description: 'Address of the service. Default: the provider''s
                              for the region.'
                            maxLength: 1024
                            type: string
                          region:
                            description: Region. Default us-east-1.
                            maxLength: 63
                            type: string
                          secretRef:
                            description: Secret with the keys accessKey, secretKey
                              and optionally sessionToken. Without it, the pod's web
                              identity is used if it has one.
                            properties:
                              key:
                                description: 'Key in the Secret. Default: depends
                                  on the field that refers to the Secret.'
                                type: string
                              name:
                                description: Name of the Secret.
                                maxLength: 253
                                type: string
                            required:
                            - name
                            type: object
                        type: object
                    type: object
                  backupEnabled:
                    description: Whether backups are made. Default false.
                    type: boolean
                  backupInterval:
                    description: How often a backup is made, for example 1h. Default
                      1h.
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                  databaseSize:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Size of each replica's volume, for example 10Gi.
                      It can grow if the storage class allows it. Default 1Gi.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  enabled:
                    description: true gives a swarm without spec.memory a persistent
                      Redis, for the findings of its agents. false turns off backups
                      and training rounds. The ledger of tasks exists either way.
                    type: boolean
                  replicas:
                    default: 3
                    description: 'Replicas: an odd number from 1 to 9; 1 is for development.
                      Default 3.'
                    maximum: 9.0
                    minimum: 1.0
                    type: integer
                    x-kubernetes-validations:
                    - message: replicas must be odd (1, 3, 5, 7 or 9), so that a majority
                        is always clear
                      rule: self % 2 == 1
                  restoreFrom:
                    description: 'The backup from which a new swarm starts: latest,
                      or an id. With backup.path it may begin with NAMESPACE/NAME/
                      of another swarm. A swarm that has started ignores it.'
                    maxLength: 256
                    pattern: ^([a-z0-9-]+/[a-z0-9-]+/)?[A-Za-z0-9][A-Za-z0-9._-]*$
                    type: string
                  retainVolumes:
                    description: Whether the replicas' volumes outlive the cluster.
                      A new one of the same name continues with their ledger. Default
                      false.
                    type: boolean
                  syncInterval:
                    description: Interval between training rounds of models, for example
                      30s. Default 30s.
                    maxLength: 32
                    pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                    type: string
                type: object
              kubernetesAccess:
                description: 'Gives scripts a token for the Kubernetes API. A Role
                  that reads Secrets then lets them read the keys of providers. Default:
                  no token.'
                properties:
                  agents:
                    description: Whether agents get the token of the ServiceAccount
                      <name>-agent. Default false.
                    type: boolean
                  jobs:
                    description: Whether Jobs get the token of the ServiceAccount
                      <name>-job. Default false.
                    type: boolean
                type: object
              languageModels:
                description: Language models that tasks may select by their names.
                  Adding one restarts no agent.
                items:
                  properties:
                    api:
                      description: 'The API that executor llm uses: chat, responses
                        or messages. Default chat.'
                      enum:
                      - chat
                      - messages
                      - responses
                      type: string
                    ca:
                      description: 'Certificates in PEM that the provider''s certificate
                        is checked against. Default: the public authorities.'
                      maxLength: 16384
                      type: string
                    context:
                      description: 'Size of the model''s context in tokens. Default:
                        8192 for a local model, otherwise unknown.'
                      maximum: 1.0E7
                      minimum: 1024.0
                      type: integer
                    endpoint:
                      description: 'Base URL of the provider, for example https://api.openai.com/v1.
                        Default: the swarm runs a local model.'
                      type: string
                    fallbacks:
                      description: Other providers with the same API, which are used
                        in this order during an outage or when a quota is spent.
                      items:
                        properties:
                          ca:
                            description: Certificates in PEM that the provider's certificate
                              is checked against.
                            maxLength: 16384
                            type: string
                          endpoint:
                            description: Base URL of the provider.
                            minLength: 1
                            type: string
                          headers:
                            additionalProperties:
                              type: string
                            description: HTTP headers that are added to all requests.
                            maxProperties: 16
                            type: object
                          model:
                            description: 'Name of the model at this provider. Default:
                              the same as at the first.'
                            type: string
                          secretRef:
                            description: Secret with the provider's key, by default
                              under apiKey.
                            properties:
                              key:
                                description: 'Key in the Secret. Default: depends
                                  on the field that refers to the Secret.'
                                type: string
                              name:
                                description: Name of the Secret.
                                maxLength: 253
                                type: string
                            required:
                            - name
                            type: object
                        required:
                        - endpoint
                        type: object
                      maxItems: 4
                      type: array
                    headers:
                      additionalProperties:
                        type: string
                      description: HTTP headers that are added to all requests. Keys
                        belong in secretRef.
                      maxProperties: 16
                      type: object
                    model:
                      description: 'Name of the model at the provider. For a local
                        model, its GGUF file: hf://owner/name/file or https://...'
                      type: string
                    name:
                      description: The name by which tasks list it in their languageModels,
                        for example openai/gpt-6-luna.
                      maxLength: 253
                      minLength: 1
                      type: string
                    options:
                      description: Fields that are added to requests of that API unless
                        they have them, for example temperature.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    prices:
                      additionalProperties:
                        properties:
                          cacheRead:
                            description: 'Price of a million input tokens that are
                              read from the cache. Default: input.'
                            minimum: 0.0
                            type: number
                          cacheWrite:
                            description: 'Price of a million input tokens that are
                              written to the cache. Default: input.'
                            minimum: 0.0
                            type: number
                          currency:
                            description: USD. A swarm that has a price without a currency
                              uses only such prices, and neither the table of prices
                              nor the costs that providers report.
                            enum:
                            - USD
                            type: string
                          input:
                            description: Price of a million input tokens.
                            minimum: 0.0
                            type: number
                          output:
                            description: Price of a million output tokens.
                            minimum: 0.0
                            type: number
                        required:
                        - input
                        - output
                        type: object
                      description: 'Prices by the name of the model, also for fallbacks
                        and embeddings. Default: the list prices of well-known providers.'
                      maxProperties: 64
                      type: object
                    secretRef:
                      description: Secret with the provider's key, by default under
                        apiKey.
                      properties:
                        key:
                          description: 'Key in the Secret. Default: depends on the
                            field that refers to the Secret.'
                          type: string
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          type: string
                      required:
                      - name
                      type: object
                    takesPdf:
                      description: 'Whether the model gets a PDF as a file, or only
                        its text. Default: true for OpenAI, Azure''s Responses, Anthropic''s
                        Messages and OpenRouter.'
                      type: boolean
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              memory:
                description: The memory that all agents share.
                properties:
                  agentQuota:
                    anyOf:
                    - type: integer
                    - type: string
                    description: 'Storage quota for each agent''s entries, for example
                      64Mi; writes beyond it get HTTP 507. Default: no quota.'
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  agentRate:
                    description: 'Requests per second that each agent may send to
                      a gateway; further ones get HTTP 429. 0: no limit. Default 2000.'
                    minimum: 0.0
                    type: integer
                  cachePolicy:
                    description: Which entries the gateway's cache drops first; the
                      backend never drops any. Default LRU.
                    enum:
                    - FIFO
                    - LFU
                    - LRU
                    - TTL
                    type: string
                  compression:
                    description: Whether values are compressed where it helps. Default
                      false.
                    type: boolean
                  durability:
                    description: Whether a write is acknowledged at once (async) or
                      when a majority has it (sync). Default sync.
                    enum:
                    - async
                    - sync
                    type: string
                  encryption:
                    description: 'How values are encrypted for entries that ask for
                      it. Default: a key that the operator makes.'
                    properties:
                      keySecretRef:
                        description: 'Secret with the encryption keys: key, then key-1,
                          key-2…; the highest number encrypts, and all decrypt. Set
                          keySecretRef.key to use another name than key.'
                        properties:
                          key:
                            description: 'Key in the Secret. Default: depends on the
                              field that refers to the Secret.'
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - keySecretRef
                    type: object
                  exposeUrl:
                    description: 'External URL of the memory''s HTTP API if you expose
                      it, for example https://memory.example.com; shown in status.endpoints.memory.
                      Default: its Service.'
                    pattern: https?://[^\s]+
                    type: string
                  persistence:
                    description: Whether a new memory on redis or etcd has volumes,
                      so that its entries survive a restart. Default true.
                    type: boolean
                  replication:
                    description: Copies of each entry, 1 to 9. Default 1.
                    maximum: 9.0
                    minimum: 1.0
                    type: integer
                  size:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Capacity for data, for example 2Gi. Default 1Gi.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  storage:
                    anyOf:
                    - type: integer
                    - type: string
                    description: Size of each backend volume, for example 8Gi. Default
                      4 times size.
                    pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                    x-kubernetes-int-or-string: true
                  type:
                    default: redis
                    description: 'Storage backend: redis, hazelcast or etcd. Default
                      redis.'
                    enum:
                    - etcd
                    - hazelcast
                    - redis
                    type: string
                type: object
              memoryGateway:
                description: The service that serves the HTTP API of the shared memory.
                  A swarm has it if it has a memory.
                properties:
                  replicas:
                    description: 'Number of its pods. Default: it starts with 1, or
                      2 if the memory has copies, and kubectl scale or an HPA may
                      change that.'
                    maximum: 64.0
                    minimum: 1.0
                    type: integer
                type: object
              modelGateway:
                description: The service through which agents call language models.
                  A swarm has it if it has a language model.
                properties:
                  replicas:
                    description: 'Number of its pods. Default: neural.replicas. Without
                      both, it starts with 1, and kubectl scale or an HPA may change
                      that.'
                    maximum: 64.0
                    minimum: 1.0
                    type: integer
                type: object
              monitoring:
                description: Metrics, dashboards, alerts and traces.
                properties:
                  alertRules:
                    description: Alerts of your own.
                    items:
                      properties:
                        duration:
                          description: How long it must be true, for example 5m. Default
                            0s.
                          maxLength: 32
                          pattern: ^([0-9]{1,9}(ms|s|m|h|d)){1,5}$
                          type: string
                        expression:
                          description: PromQL expression that is true while the alert
                            is on.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        name:
                          description: Name of the alert.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        severity:
                          description: Label severity of the alert, for example warning
                            or critical. Default warning.
                          maxLength: 63
                          type: string
                      required:
                      - expression
                      - name
                      type: object
                    maxItems: 128
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  dashboardEnabled:
                    description: Whether a dashboard is made. Default false.
                    type: boolean
                  enabled:
                    description: Whether metrics are collected. Default true.
                    type: boolean
                  from:
                    description: 'Who may read the metrics, as peers of a NetworkPolicy.
                      Default: any namespace, that port only.'
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                            except:
                              items:
                                type: string
                              type: array
                          type: object
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                      type: object
                    maxItems: 64
                    type: array
                  metricsPort:
                    description: Port of the metrics, 1 to 65535. Default 9090.
                    maximum: 65535.0
                    minimum: 1.0
                    type: integer
                  tracing:
                    description: Export of traces.
                    properties:
                      endpoint:
                        description: Address of an OpenTelemetry collector, for example
                          http://collector:4318.
                        maxLength: 1024
                        type: string
                    required:
                    - endpoint
                    type: object
                type: object
              network:
                description: Who may reach the swarm, and whom its agents may reach.
                properties:
                  dns:
                    description: 'The name servers that agents and Jobs may reach
                      if egress is not open: any (default), or cluster, the pods k8s-app=kube-dns
                      in kube-system.'
                    enum:
                    - any
                    - cluster
                    type: string
                  egress:
                    description: 'Whom agents and Jobs may reach: open (default),
                      closed (the swarm itself and DNS), or whom beside these: egress
                      rules as in a NetworkPolicy.'
                    pattern: ^(open|closed)$
                    x-kubernetes-preserve-unknown-fields: true
                  ingress:
                    description: 'Who may reach the APIs for users: the gateway and
                      the memory API.'
                    properties:
                      from:
                        description: 'Peers as in a NetworkPolicy. Default: the same
                          namespace.'
                        items:
                          properties:
                            ipBlock:
                              properties:
                                cidr:
                                  type: string
                                except:
                                  items:
                                    type: string
                                  type: array
                              type: object
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                            podSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                              type: object
                          type: object
                        maxItems: 64
                        type: array
                    type: object
                  proxy:
                    description: The HTTP proxy through which models, S3, providers,
                      MCP servers, repositories and Prometheus are reached.
                    properties:
                      noProxy:
                        description: Hosts, domains and address ranges that are reached
                          directly, as in NO_PROXY. Names that end with .svc or .cluster.local
                          always are.
                        items:
                          type: string
                        maxItems: 256
                        type: array
                      url:
                        description: Its address without a password, for example http://proxy.example.com:3128.
                        maxLength: 512
                        pattern: ^http://[^\s/@]+/?$
                        type: string
                    required:
                    - url
                    type: object
                  serviceMesh:
                    description: 'The service mesh that the swarm''s pods are part
                      of: istio (with sidecars), istio-ambient or linkerd. The operator
                      adapts the pods, the Services and the NetworkPolicies to it.
                      Default: none.'
                    enum:
                    - istio
                    - istio-ambient
                    - linkerd
                    type: string
                  tcpBridge:
                    description: Whether event-bus clients may also connect over TCP,
                      on port 7449 of the hive-mind. Default false.
                    type: boolean
                  trustedCa:
                    description: Certificate authorities that these connections trust
                      in addition to the public ones.
                    properties:
                      configMap:
                        description: Name of the ConfigMap.
                        maxLength: 253
                        type: string
                      key:
                        description: Its key with the certificates in PEM. Default
                          ca.crt.
                        maxLength: 253
                        type: string
                    required:
                    - configMap
                    type: object
                type: object
              neural:
                description: Inference and training of models.
                properties:
                  acceleration:
                    description: 'What runs the models: cpu, gpu, or wasm-simd (also
                      served to browsers). Default cpu.'
                    enum:
                    - cpu
                    - gpu
                    - wasm-simd
                    type: string
                  enabled:
                    description: Whether models are served. Default true.
                    type: boolean
                  models:
                    description: The models.
                    items:
                      properties:
                        maxBatch:
                          description: Maximum number of rows of waiting requests
                            in one batch. Default 64 for pattern-recognition, prediction
                            and optimization, else 1.
                          maximum: 4096.0
                          minimum: 1.0
                          type: integer
                        name:
                          description: Name of the model.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        path:
                          description: 'Its ONNX file: s3://bucket/key, https://...,
                            hf://owner/name[@revision]/file, or an absolute path.'
                          maxLength: 1024
                          type: string
                        sha256:
                          description: SHA-256 of the file, in hex. Another file is
                            refused.
                          pattern: ^[0-9a-fA-F]{64}$
                          type: string
                        type:
                          description: What it is for, for example pattern-recognition,
                            prediction, optimization, embedding.
                          maxLength: 63
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  replicas:
                    description: Pods that serve the models, 1 to 9. Default 1.
                    maximum: 9.0
                    minimum: 1.0
                    type: integer
                  storage:
                    description: The S3 service for s3:// paths.
                    properties:
                      endpoint:
                        description: 'Address of the service. Default: the provider''s
                          for the region.'
                        maxLength: 1024
                        type: string
                      region:
                        description: Region. Default us-east-1.
                        maxLength: 63
                        type: string
                      secretRef:
                        description: Secret with the keys accessKey, secretKey and
                          optionally sessionToken. Without it, the pod's web identity
                          is used if it has one.
                        properties:
                          key:
                            description: 'Key in the Secret. Default: depends on the
                              field that refers to the Secret.'
                            type: string
                          name:
                            description: Name of the Secret.
                            maxLength: 253
                            type: string
                        required:
                        - name
                        type: object
                    type: object
                  textRecognition:
                    description: Whether the service reads scans and photos even if
                      enabled is false. It then loads nothing before the first picture,
                      and Ready does not wait for it. Default false.
                    type: boolean
                  trainingEnabled:
                    description: Whether models learn from results. Default false.
                    type: boolean
                type: object
              persistentVolumes:
                description: Volumes mounted into every agent and Job; kept when the
                  cluster is deleted.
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
              pods:
                description: 'Settings for all pods of the swarm: its services, agents
                  and Jobs.'
                properties:
                  affinity:
                    description: Affinity as in a Pod. It is added to the operator's
                      own rules.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  annotations:
                    additionalProperties:
                      type: string
                    description: Further annotations of the pods.
                    type: object
                  env:
                    description: Further environment variables of all containers.
                      They cannot replace the operator's.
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
                  imagePullSecrets:
                    description: Secrets with the credentials for image registries.
                    items:
                      properties:
                        name:
                          type: string
                      type: object
                    maxItems: 16
                    type: array
                  labels:
                    additionalProperties:
                      type: string
                    description: Further labels of the pods. They cannot replace the
                      operator's.
                    type: object
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: Labels that a node must have.
                    type: object
                  priorityClassName:
                    description: Name of a PriorityClass.
                    maxLength: 253
                    type: string
                  resources:
                    description: Requests and limits of each pod's main container.
                      Other containers get the limits that they lack.
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                          x-kubernetes-int-or-string: true
                        description: 'Resource limits, for example {cpu: 2, memory:
                          1Gi}. A limit below the request is raised to it.'
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^[0-9]+([.][0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei)?$
                          x-kubernetes-int-or-string: true
                        description: 'Resource requests, for example {cpu: 100m, memory:
                          256Mi}.'
                        type: object
                    type: object
                  runtimeClassName:
                    description: Name of a RuntimeClass.
                    maxLength: 253
                    type: string
                  securityContext:
                    description: Security context of the pods, in place of user, group
                      and fsGroup 1000. With {} the cluster chooses the ids, as OpenShift
                      does. runAsNonRoot and seccompProfile keep their defaults.
                    properties:
                      appArmorProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      fsGroup:
                        type: integer
                      fsGroupChangePolicy:
                        type: string
                      runAsGroup:
                        type: integer
                      runAsNonRoot:
                        type: boolean
                      runAsUser:
                        type: integer
                      seLinuxChangePolicy:
                        type: string
                      seLinuxOptions:
                        properties:
                          level:
                            type: string
                          role:
                            type: string
                          type:
                            type: string
                          user:
                            type: string
                        type: object
                      seccompProfile:
                        properties:
                          localhostProfile:
                            type: string
                          type:
                            type: string
                        type: object
                      supplementalGroups:
                        items:
                          type: integer
                        type: array
                      supplementalGroupsPolicy:
                        type: string
                      sysctls:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          type: object
                        type: array
                      windowsOptions:
                        properties:
                          gmsaCredentialSpec:
                            type: string
                          gmsaCredentialSpecName:
                            type: string
                          hostProcess:
                            type: boolean
                          runAsUserName:
                            type: string
                        type: object
                    type: object
                  serviceAccountAnnotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the pods' ServiceAccounts, for example
                      a cloud's role.
                    type: object
                  storageClass:
                    description: 'Storage class of volumes that name none. A component
                      keeps the class with which it was created. Default: the cluster''s.'
                    maxLength: 253
                    type: string
                  tolerations:
                    description: Taints of nodes that the pods tolerate.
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
                  topologySpreadConstraints:
                    description: As in a Pod. A constraint without a labelSelector
                      selects the pods of the same component.
                    items:
                      properties:
                        labelSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    items:
                                      type: string
                                    type: array
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                          type: object
                        matchLabelKeys:
                          items:
                            type: string
                          type: array
                        maxSkew:
                          type: integer
                        minDomains:
                          type: integer
                        nodeAffinityPolicy:
                          type: string
                        nodeTaintsPolicy:
                          type: string
                        topologyKey:
                          type: string
                        whenUnsatisfiable:
                          type: string
                      type: object
                    maxItems: 8
                    type: array
                type: object
              queenMode:
                default: distributed
                description: 'Who decides: the queen alone (centralized) or all voters
                  (distributed). Default distributed.'
                enum:
                - centralized
                - distributed
                type: string
              replicas:
                description: 'Desired number of agents. Default: autoscaling.minAgents,
                  else the topology''s default; the autoscaler sets it when enabled.'
                maximum: 10000.0
                minimum: 0.0
                type: integer
              resourceProfile:
                description: 'Requests of the swarm''s own pods: small (a laptop)
                  or production. Default small.'
                enum:
                - production
                - small
                type: string
              ringOrder:
                description: 'Order of agent types in a ring. Default: as in the topology''s
                  default set of agents.'
                items:
                  maxLength: 63
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                  type: string
                maxItems: 64
                type: array
              sandbox:
                description: Whether steps that ask for a sandbox get one in their
                  pod, which hides its tokens and other steps. The nodes need Linux
                  5.19 with Landlock. Default true. With false, those steps run without
                  one. A local swarm always has a sandbox.
                type: boolean
              strategy:
                default: parallel
                description: 'How the parts of one task are done, where the task does
                  not say: parallel, sequential, adaptive, or consensus (several agents
                  do it and vote).'
                enum:
                - adaptive
                - consensus
                - parallel
                - sequential
                type: string
              tools:
                description: MCP servers whose tools tasks may use.
                items:
                  properties:
                    allow:
                      description: 'The tools that tasks may use. Default: all.'
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 128
                      type: array
                    approve:
                      description: The tools that run only after a person has approved
                        the call.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 128
                      type: array
                    name:
                      description: The name by which tasks list it in their tools.
                      maxLength: 24
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: shell, memory, findings, agents and tasks are the
                          names of built-in tools; choose another name
                        rule: '!(self in [''shell'', ''memory'', ''findings'', ''agents'',
                          ''tasks''])'
                    repeatable:
                      description: The tools that may run again after a crash, because
                        a second call does no harm.
                      items:
                        maxLength: 128
                        minLength: 1
                        type: string
                      maxItems: 128
                      type: array
                    secretRef:
                      description: Secret with a bearer token, by default under token.
                      properties:
                        key:
                          description: 'Key in the Secret. Default: depends on the
                            field that refers to the Secret.'
                          type: string
                        name:
                          description: Name of the Secret.
                          maxLength: 253
                          type: string
                      required:
                      - name
                      type: object
                    url:
                      description: Its Streamable HTTP endpoint, for example http://docs:8080/mcp.
                      maxLength: 1024
                      pattern: ^https?://[^ ]+$
                      type: string
                  required:
                  - name
                  - url
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              topology:
                description: 'Who may talk to whom: mesh (all to all), hierarchical
                  (a tree under coordinators), ring (an ordered pipeline) or star
                  (one hub).'
                enum:
                - hierarchical
                - mesh
                - ring
                - star
                type: string
            required:
            - topology
            type: object
            x-kubernetes-validations:
            - message: consensusThreshold and consensus.threshold mean the same; set
                one of them, or both to the same share
              rule: '!has(self.consensusThreshold) || !has(self.consensus) || !has(self.consensus.threshold)
                || self.consensusThreshold == self.consensus.threshold'
          status:
            description: What is so, written by the operators.
            properties:
              agents:
                description: Numbers of agents.
                properties:
                  connected:
                    description: Agents with an open stream to the hive-mind.
                    type: integer
                  joined:
                    description: Manually created agents that joined; they do not
                      count towards replicas.
                    type: integer
                  made:
                    description: Agents that the cluster has made.
                    type: integer
                  wanted:
                    description: Agents that the spec asks for.
                    type: integer
                type: object
              autoscaling:
                description: What the autoscaler has decided.
                properties:
                  costThisMonth:
                    description: What the agents have cost in the month of updatedAt
                      (UTC), by cost.prices.
                    type: number
                  desired:
                    description: Agents that the autoscaler wants.
                    type: integer
                  message:
                    description: Why.
                    type: string
                  problems:
                    description: Problems that prevent it from fully applying spec.autoscaling.
                    items:
                      type: string
                    type: array
                  scale:
                    description: The last change of spec.replicas.
                    properties:
                      generation:
                        description: The first generation of the spec with that value.
                        type: integer
                      manualAt:
                        description: When it was seen (RFC 3339), if the change was
                          not made by the autoscaler.
                        type: string
                      replicas:
                        description: Its new value.
                        type: integer
                      retiring:
                        description: Idle agents that are deleted for it.
                        items:
                          type: string
                        type: array
                    type: object
                  updatedAt:
                    description: When this was written (RFC 3339).
                    type: string
                type: object
              backups:
                description: The backups.
                properties:
                  activity:
                    description: What the backup pod does now.
                    type: string
                  deletion:
                    description: The last value of the annotation swarm.claudeflow.io/delete-backups
                      that was answered.
                    type: string
                  deletionProblem:
                    description: Why that deletion has failed; absent if it has succeeded.
                    type: string
                  items:
                    description: The newest 50 backups of this namespace and name,
                      the newest first, and the last complete one.
                    items:
                      properties:
                        bytes:
                          description: The size of its file.
                          type: integer
                        createdAt:
                          description: When it was begun.
                          type: string
                        id:
                          description: Its name, for spec.hiveMind.restoreFrom.
                          type: string
                        incomplete:
                          description: True if a part is missing, or was copied from
                            an earlier backup.
                          type: boolean
                      type: object
                    type: array
                  request:
                    description: The last value of the annotation swarm.claudeflow.io/backup
                      that was answered.
                    type: string
                  requestedBackup:
                    description: The backup that was made for that request; absent
                      if it has failed.
                    type: string
                  unsaved:
                    description: 'The parts that the final backup of a deleted SwarmCluster
                      still lacks: swarmtasks, ledger, memory or models.'
                    items:
                      type: string
                    type: array
                type: object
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
              endpoints:
                additionalProperties:
                  type: string
                description: Addresses by service, for example hivemind, memory, metrics.
                type: object
              mesh:
                description: What the mesh operator reports.
                properties:
                  connectedAgents:
                    additionalProperties:
                      type: integer
                    description: Agents with an open stream, by type.
                    type: object
                  drain:
                    description: Draining while running work is handed back, then
                      Drained.
                    enum:
                    - Drained
                    - Draining
                    type: string
                  epoch:
                    description: Epoch of the ledger; a restore raises it.
                    type: integer
                  leader:
                    description: Name of the pod that leads the hive-mind.
                    type: string
                  queen:
                    description: Name of the agent that is queen; in a star it is
                      the hub.
                    type: string
                  term:
                    description: Raft term of that leader.
                    type: integer
                  voters:
                    description: Names of the pods that vote in the Raft group.
                    items:
                      type: string
                    type: array
                type: object
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              phase:
                description: Pending, Starting, Ready, Degraded or Draining.
                enum:
                - Degraded
                - Draining
                - Pending
                - Ready
                - Starting
                type: string
              release:
                description: Release that the swarm runs.
                type: string
              replicas:
                description: Agents that the cluster has made; for kubectl scale.
                type: integer
              selector:
                description: Label selector of the agents that the cluster has made;
                  for kubectl scale.
                type: string
            type: object
          metadata:
            properties:
              name:
                type: string
                x-kubernetes-validations:
                - message: the name of a SwarmCluster is at most 40 lower-case letters,
                    digits and hyphens, begins with a letter and ends with a letter
                    or digit
                  rule: self.size() <= 40 && self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name and the longest agent type in topologyRatios may
            have 57 characters together, because agents are named <cluster>-<type>-<n>
          rule: '!has(self.spec.autoscaling) || !has(self.spec.autoscaling.topologyRatios)
            || self.spec.autoscaling.topologyRatios.all(t, self.metadata.name.size()
            + t.size() <= 57)'
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
