# expect: spec.executor: Unsupported value: "python": supported values: "http", "llm", "plugin", "shell"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  executor: python
