apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: infra-automation}
spec:
  topology: ring
  ringOrder: [planner, validator, executor, monitor]
  replicas: 4
  hiveMind: {enabled: true, replicas: 1}
  agentTemplate:
    llm: {}
