apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: every-field
spec:
  languageModels:
  - name: vendor/small
    endpoint: https://llm.example.com/v1
    model: small
    secretRef: {name: llm, key: apiKey}
    api: responses
    context: 8192
    prices: {small: {input: 0.5, output: 2}}
  defaultLanguageModels: [vendor/small]
  topology: ring
  queenMode: centralized
  strategy: sequential
  consensusThreshold: 0.66
  consensus:
    mode: weighted
    threshold: 0.66
    quorum: 0.5
    minBallots: 2
    quorumBase: reachable
    voters:
      types: [coordinator, analyst]
      selector:
        name: coordinator-0
        matchLabels: {team: red}
      max: 101
      pick: lot
    weights:
      by: explicit
      queen: 2
      types: {analyst: 1.5}
      maxShare: 0.49
    ranked: schulze
    poll: all
    close: deadline
    deadline: 2m
    rounds: 3
    tieBreak: runoff
    onNoDecision: option:keep
    veto:
      by: selector
      selector:
        matchLabels: {team: blue}
      window: 30s
    ballots:
      revote: true
      own: excluded
    candidates: 3
    check:
      task: ./check.sh
    ballot:
      task: ./vote.sh
  replicas: 6
  ringOrder: [planner, validator, executor]
  drainTimeout: 1m30s
  resourceProfile: production
  hiveMind:
    enabled: true
    replicas: 5
    databaseSize: 10Gi
    syncInterval: 30s
    backupEnabled: true
    backupInterval: 1h
    retainVolumes: true
    agentLease: {duration: 30s, heartbeat: 10s, grace: 5s}
  autoscaling:
    enabled: true
    minAgents: 3
    maxAgents: 20
    targetUtilization: 80
    topologyRatios: {planner: 10, validator: 30, executor: 60}
    metrics:
    - type: cpu
      target: "80"
    - type: memory
      target: 512Mi
    - type: custom
      name: avg_task_duration
      target: 30s
    - type: custom
      name: pending_tasks
      target: 50
    prediction:
      model: holt-winters
      horizon: 5m
      confidence: 0.9
    behavior:
      scaleDown:
        stabilizationWindowSeconds: 300
        selectPolicy: Min
        policies:
        - type: Pods
          value: 1
          periodSeconds: 60
      scaleUp:
        stabilizationWindowSeconds: 0
    cost:
      spot:
        share: 0.5
        fallback: true
      monthlyBudget: 250.5
  memory:
    type: etcd
    size: 2Gi
    replication: 3
    persistence: true
    cachePolicy: LFU
    compression: true
    encryption:
      keySecretRef:
        name: memory-key
        key: key
    exposeUrl: https://memory.example.com
    agentRate: 500
    agentQuota: 64Mi
    durability: sync
    storage: 8Gi
  neural:
    enabled: true
    textRecognition: true
    acceleration: wasm-simd
    trainingEnabled: true
    models:
    - name: pattern-recognition-v1
      type: pattern-recognition
      path: s3://models/pattern-v1
    storage:
      endpoint: http://s3.example.com:9000
      region: eu-west-1
      secretRef:
        name: s3-keys
  monitoring:
    enabled: true
    metricsPort: 9090
    dashboardEnabled: true
    alertRules:
    - name: high-task-failure
      expression: rate(swarm_task_failures_total[5m]) > 0.1
      duration: 5m
      severity: critical
    tracing:
      endpoint: http://collector:4317
    from:
    - namespaceSelector:
        matchLabels: {purpose: monitoring}
  memoryGateway: {replicas: 3}
  kubernetesAccess: {agents: true, jobs: true}
  sandbox: true
  network:
    dns: cluster
    egress:
    - to:
      - ipBlock:
          cidr: 10.0.0.0/8
      ports:
      - protocol: TCP
        port: 443
    ingress:
      from: []
  agentTemplate:
    capabilities: [git]
    specialization: [machine learning]
    cognitivePattern: systems
    image: registry.example.com/agent:1
    resources: {cpu: 500m, memory: 1Gi, gpu: 1}
    securityContext:
      runAsNonRoot: true
      runAsUser: 1000
      fsGroup: 1000
      seccompProfile:
        type: RuntimeDefault
    nodeSelector: {disk: ssd}
    tolerations:
    - key: nvidia.com/gpu
      operator: Exists
      effect: NoSchedule
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {component: agent}
    env:
    - name: LOG_LEVEL
      value: debug
    - name: TOKEN
      valueFrom:
        secretKeyRef: {name: tokens, key: token}
    llm:
      endpoint: https://llm.example.com/v1
      model: large
      secretRef: {name: llm, key: apiKey}
    storage: 10Gi
    types:
      executor:
        image: registry.example.com/executor:1
        resources: {cpu: 2, memory: 4Gi}
        securityContext:
          runAsUser: 2000
        nodeSelector: {accelerator: v100}
        tolerations:
        - key: dedicated
          operator: Equal
          value: swarm
          effect: NoExecute
          tolerationSeconds: 60
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - {key: zone, operator: In, values: [a, b]}
        env:
        - name: MODE
          value: ""
        llm:
          model: small
        storage: 20Gi
  executor:
    image: registry.example.com/tools:1
    secrets:
    - name: cloud
      mountPath: /secrets/cloud
    persistentVolumes:
    - name: cache
      size: 5Gi
      mountPath: /cache
    resources: {cpu: 1}
    execution: job
  persistentVolumes:
  - name: datasets
    size: 1Ti
    mountPath: /data
    storageClass: fast
    accessMode: ReadWriteMany
