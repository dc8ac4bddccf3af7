# expect: spec.hiveMind.replicas: Invalid value: 0: spec.hiveMind.replicas in body should be greater than or equal to 1
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  hiveMind:
    replicas: 0
