# expect: the name of a SwarmAgent is at most 63 characters, because its Pod has the same name
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: a234567890123456789012345678901234567890123456789012345678901234
spec:
  type: coder
