# expect: spec.task in body should be at least 1 chars long
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: ""
