apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: subtasks-alone
spec:
  subtasks:
  - name: one
    task: echo 1
  - name: two
    task: echo 2
    dependsOn: [one]
