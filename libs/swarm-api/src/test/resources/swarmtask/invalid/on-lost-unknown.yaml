# expect: spec.retries.onLost: Unsupported value: "maybe": supported values: "never", "retry"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata:
  name: wrong
spec:
  task: x
  retries:
    onLost: maybe
