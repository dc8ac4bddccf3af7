# expect: strategy consensus does not go with subtasks: their effects would happen several times
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  strategy: consensus
  subtasks:
  - name: one
    task: echo 1
