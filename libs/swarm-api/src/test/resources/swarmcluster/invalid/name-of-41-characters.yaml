# expect: the name of a SwarmCluster is at most 40 lower-case letters, digits and hyphens, begins with a letter and ends with a letter or digit
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: a2345678901234567890123456789012345678901
spec:
  topology: mesh
