# expect: spec.subtasks[1]: Duplicate value
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  subtasks:
  - name: one
    task: echo 1
  - name: one
    task: echo 2
