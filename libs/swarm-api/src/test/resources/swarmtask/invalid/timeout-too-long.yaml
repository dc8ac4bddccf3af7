# expect: spec.timeout: Too long
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  timeout: 99999999999999999999999999999999d
