# expect: unknown field "spec.hiveMind.databasesize"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  hiveMind:
    databasesize: 10Gi
