apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: a234567890123456789012345678901234567890
spec:
  topology: mesh
  consensus:
    voters:
      max: 10000
      pick: all
