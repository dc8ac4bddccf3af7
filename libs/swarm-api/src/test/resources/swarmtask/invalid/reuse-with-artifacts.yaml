# expect: reuse keeps only the results of items
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: echo 1
  reuse: weekly
  artifacts: [out]
