# expect: spec.environment[0].name: Required value
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: coder
  environment:
  - value: x
