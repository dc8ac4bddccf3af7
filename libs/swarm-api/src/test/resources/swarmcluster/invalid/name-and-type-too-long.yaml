# expect: metadata.name and the longest agent type in topologyRatios may have 57 characters together, because agents are named <cluster>-<type>-<n>
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: a23456789012345678901234567890
spec:
  topology: mesh
  autoscaling:
    topologyRatios: {a234567890123456789012345678: 100}
