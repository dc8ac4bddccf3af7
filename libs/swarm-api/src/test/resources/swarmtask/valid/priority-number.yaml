apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: priority-number
spec:
  task: echo done
  priority: 75
