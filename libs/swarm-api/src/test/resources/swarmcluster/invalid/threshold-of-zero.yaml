# expect: spec.consensusThreshold: Invalid value: 0: spec.consensusThreshold in body should be greater than 0
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensusThreshold: 0
