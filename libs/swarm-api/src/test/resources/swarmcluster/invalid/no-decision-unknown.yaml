# expect: onNoDecision must be fail, queen, retry or option:<name>
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensus:
    onNoDecision: shrug
