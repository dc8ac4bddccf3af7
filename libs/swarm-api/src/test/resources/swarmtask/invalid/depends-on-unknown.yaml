# expect: dependsOn may only name subtasks of the same task
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  subtasks:
  - name: one
    task: echo 1
    dependsOn: [zero]
