# expect: spec.execution: Unsupported value: "pod": supported values: "agent", "auto", "job"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  execution: pod
