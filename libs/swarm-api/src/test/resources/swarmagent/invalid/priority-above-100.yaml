# expect: spec.priority in body should be less than or equal to 100
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: coder
  priority: 101
