# expect: key must not have empty, '.' or '..' segments between slashes, nor control characters
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: wrong
spec:
  key: /a
  value: x
