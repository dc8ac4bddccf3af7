# expect: spec.autoscaling.metrics[0].target in body should match
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  autoscaling:
    metrics:
    - type: cpu
      target: 80 percent
