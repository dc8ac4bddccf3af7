apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: ttl-duration
spec:
  key: a
  value: ""
  ttl: 24h
