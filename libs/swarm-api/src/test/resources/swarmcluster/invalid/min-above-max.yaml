# expect: minAgents must not be larger than maxAgents
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  autoscaling:
    minAgents: 10
    maxAgents: 3
