# expect: the name of a SwarmCluster is at most 40 lower-case letters, digits and hyphens, begins with a letter and ends with a letter or digit
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: 1st
spec:
  topology: mesh
