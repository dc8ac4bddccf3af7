# expect: dependsOn must not name the subtask itself
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  subtasks:
  - name: one
    task: echo 1
    dependsOn: [one]
