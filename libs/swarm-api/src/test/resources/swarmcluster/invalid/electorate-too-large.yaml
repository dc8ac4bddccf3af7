# expect: max may be above 101 only with pick: all
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensus:
    voters:
      max: 500
