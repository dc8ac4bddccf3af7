apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: every-field
spec:
  type: researcher
  clusterRef: research-swarm
  cognitivePattern: critical
  priority: 100
  maxConcurrentTasks: 5
  capabilities: [search, analyze]
  specialization: [machine learning]
  neuralModels:
  - pattern-recognition-v1
  - name: task-predictor
    type: prediction
    path: s3://models/task-predictor-v2
  resources: {cpu: 2000m, memory: 4Gi, gpu: "1"}
  environment:
  - name: LOG_LEVEL
    value: debug
  image: registry.example.com/agent:1
  nodeSelector: {accelerator: v100}
  tolerations:
  - key: nvidia.com/gpu
    operator: Exists
    effect: NoSchedule
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: zone, operator: In, values: [a, b]}
  securityContext:
    runAsUser: 1000
  llm:
    endpoint: https://llm.example.com/v1
    model: large
    secretRef: {name: llm}
  storage: 10Gi
