# expect: spec.cognitivePattern: Unsupported value: "creative": supported values: "convergent", "critical", "divergent", "lateral", "systems"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: wrong
spec:
  type: coder
  cognitivePattern: creative
