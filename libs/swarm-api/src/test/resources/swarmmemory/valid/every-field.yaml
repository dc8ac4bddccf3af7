apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmMemory
metadata:
  name: every-field
spec:
  clusterRef: research-swarm
  namespace: research
  key: papers/2026/summary
  value: '{"papers": []}'
  type: knowledge
  ttl: 86400
  priority: 90
  tags: [ml, papers]
  compression: true
  encryption: true
  sharedWith: [research-lead, analyst-1]
