# expect: spec.strategy: Unsupported value: "random": supported values: "adaptive", "consensus", "parallel", "sequential"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  strategy: random
