# expect: ballots.revote needs close: deadline, because an early close would count the first ballot
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensus:
    close: early
    ballots:
      revote: true
