# expect: spec.priority in body should be less than or equal to 100
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  priority: 101
