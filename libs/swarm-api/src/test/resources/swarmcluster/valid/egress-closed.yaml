apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: egress-closed
spec:
  topology: mesh
  network:
    egress: closed
