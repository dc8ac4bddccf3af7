# expect: path must be an absolute path, for example /checkpoint
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  checkpoint:
    path: here
