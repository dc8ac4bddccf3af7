apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: paper-analyzer}
spec:
  topology: mesh
  consensusThreshold: 0.66
  replicas: 0
  hiveMind: {enabled: true, replicas: 1}
  agentTemplate:
    llm: {}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: methodologist}
spec: {type: methodologist, cognitivePattern: systems, specialization: [study design]}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: statistician}
spec: {type: statistician, cognitivePattern: convergent, specialization: [effect sizes]}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: skeptic}
spec: {type: skeptic, cognitivePattern: critical, specialization: [confounders]}
