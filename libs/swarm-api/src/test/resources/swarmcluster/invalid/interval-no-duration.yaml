# expect: spec.hiveMind.syncInterval in body should match
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  hiveMind:
    syncInterval: often
