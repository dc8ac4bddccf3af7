# expect: topologyRatios must be keyed by agent types: lower-case letters, digits and hyphens, at most 63
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  autoscaling:
    topologyRatios: {Coder: 100}
