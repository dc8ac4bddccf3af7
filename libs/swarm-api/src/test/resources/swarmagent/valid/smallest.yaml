apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: a23456789012345678901234567890123456789012345678901234567890123
spec:
  type: coder
