# expect: spec.resources.cpu in body should match
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: coder
  resources: {cpu: two}
