apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: notes
spec:
  topology: mesh
  replicas: 1
  hiveMind:
    replicas: 1
  memory:
    type: redis
    size: 64Mi              # when it is full, writes are refused and nothing is dropped
