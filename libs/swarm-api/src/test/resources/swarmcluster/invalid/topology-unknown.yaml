# expect: spec.topology: Unsupported value: "tree": supported values: "hierarchical", "mesh", "ring", "star"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: tree
