# expect: type must be lower-case letters, digits and hyphens, for example researcher
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: Research Lead
