# expect: spec.hiveMind.replicas: Invalid value: "integer": replicas must be odd (1, 3, 5, 7 or 9), so that a majority is always clear
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  hiveMind:
    replicas: 4
