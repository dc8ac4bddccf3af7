# expect: topologyRatios must be whole percentages that sum to 100
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  autoscaling:
    topologyRatios: {coder: 60, tester: 30}
