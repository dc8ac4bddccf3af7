# expect: spec.queenMode: Unsupported value: "elected": supported values: "centralized", "distributed"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  queenMode: elected
