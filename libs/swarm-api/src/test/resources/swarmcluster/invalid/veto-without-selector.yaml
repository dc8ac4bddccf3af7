# expect: by: selector needs a selector that says who may veto
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  consensus:
    veto:
      by: selector
