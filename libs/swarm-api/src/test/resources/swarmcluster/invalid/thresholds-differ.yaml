# expect: consensusThreshold and consensus.threshold mean the same; set one of them, or both to the same share
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensusThreshold: 0.66
  consensus:
    threshold: 0.75
