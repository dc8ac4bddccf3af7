# A ring of three: a task's subtasks are a chain, and each goes to the next agent in the order of types below; a member that is
# gone is left out (docs/reference/topologies.md).
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: round
spec:
  topology: ring
  ringOrder: [planner, executor, reviewer]
  replicas: 0             # all agents are made by hand, below
  hiveMind:
    replicas: 1
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: executor
spec:
  type: executor
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: planner
spec:
  type: planner
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: reviewer
spec:
  type: reviewer
