# expect: spec.ttl in body should match
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: a
  value: x
  ttl: forever
