# A tree: the coordinator with the highest priority is its root, the other one is below it, and the coders are dealt to both. A
# task's subtasks stay in one team, and its coordinator brings the results together (docs/reference/topologies.md).
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: tree
spec:
  topology: hierarchical
  replicas: 0             # all agents are made by hand, below
  hiveMind:
    replicas: 1
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: lead
spec:
  type: coordinator
  priority: 90
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: second
spec:
  type: coordinator
  priority: 50
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: ann
spec:
  type: coder
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: bob
spec:
  type: coder
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: cay
spec:
  type: coder
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: dan
spec:
  type: coder
