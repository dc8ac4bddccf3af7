# expect: spec.value: Required value
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: x
