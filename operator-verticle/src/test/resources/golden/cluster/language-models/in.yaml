apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: notes, namespace: lab, uid: 11111111-1111-1111-1111-111111111111, generation: 1}
spec:
  topology: mesh
  replicas: 1
  hiveMind: {replicas: 1}
  agentTemplate:
    llm: {}
    types:
      coder: {llm: {endpoint: "https://models.example/v1", model: large, secretRef: {name: llm-key}}}
  tools: [{name: docs, url: "http://docs:8080/mcp", secretRef: {name: docs-token}, approve: [delete]}]
  budget: {tokens: 5000000, every: 24h, requestsPerMinute: 50}
  network: {egress: closed}
