# expect: heartbeat must be at most half of duration
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  hiveMind:
    agentLease: {duration: 10s, heartbeat: 6s}
