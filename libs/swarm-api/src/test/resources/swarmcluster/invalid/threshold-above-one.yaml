# expect: spec.consensusThreshold: Invalid value: 66: spec.consensusThreshold in body should be less than or equal to 1
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensusThreshold: 66
