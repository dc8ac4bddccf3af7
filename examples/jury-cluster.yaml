# Three agents with different ways of thinking, and a language model. jury-task.yaml asks them a question.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: jury}
spec:
  topology: mesh
  replicas: 0
  consensusThreshold: 0.66
  agentTemplate:
    llm: {}                      # a local model; or endpoint, model and secretRef of a provider
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: mathematician}
spec: {type: analyst, cognitivePattern: convergent}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: programmer}
spec: {type: coder, cognitivePattern: systems}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: skeptic}
spec: {type: reviewer, cognitivePattern: critical}
