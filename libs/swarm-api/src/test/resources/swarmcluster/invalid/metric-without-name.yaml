# expect: a metric of type custom needs a name, for example task_queue_depth
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  autoscaling:
    metrics:
    - type: custom
      target: "10"
