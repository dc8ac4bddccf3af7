# expect: spec.maxConcurrentTasks in body should be greater than or equal to 1
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: coder
  maxConcurrentTasks: 0
