# expect: namespace must be letters, digits, '-', '_' and '.', and begin and end with a letter or digit
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: a
  value: x
  namespace: a/b
