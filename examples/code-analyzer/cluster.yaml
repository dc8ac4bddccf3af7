apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: code-analyzer}
spec:
  topology: hierarchical
  hiveMind: {enabled: true, replicas: 1}
  agentTemplate:
    llm: {}
  autoscaling:
    minAgents: 2
    maxAgents: 6
    metrics:
    - {type: custom, name: repositories_pending, target: "2"}
