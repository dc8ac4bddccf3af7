# expect: spec.type: Required value
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  priority: 1
