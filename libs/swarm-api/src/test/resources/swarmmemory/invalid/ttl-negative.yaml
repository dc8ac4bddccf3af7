# expect: spec.ttl in body should be greater than or equal to 0
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: a
  value: x
  ttl: -1
