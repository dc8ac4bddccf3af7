# A star: the coordinator with the highest priority is the hub. It gathers results and does what no spoke may do; the rest is
# the spokes' work. When it is gone, the deputy is the hub within a lease (docs/reference/topologies.md).
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: places
spec:
  topology: star
  replicas: 0             # all agents are made by hand, below
  hiveMind:
    replicas: 1
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: hub
spec:
  type: coordinator
  priority: 90
  maxConcurrentTasks: 2
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: deputy
spec:
  type: coordinator
  priority: 50
  maxConcurrentTasks: 2
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: spoke
spec:
  type: executor
  maxConcurrentTasks: 2
