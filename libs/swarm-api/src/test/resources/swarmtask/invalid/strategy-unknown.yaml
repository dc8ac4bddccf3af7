# expect: spec.strategy: Unsupported value: "vote": supported values: "adaptive", "consensus", "parallel", "sequential"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  strategy: vote
