# expect: spec.priority in body should be less than or equal to 100
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: a
  value: x
  priority: 101
