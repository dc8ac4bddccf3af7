apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: t, namespace: lab}
spec:
  task: write a poem
  executor: llm
  tools: [shell, docs]
  approve: [docs.delete]
  answer: {type: object, required: [poem]}
  budget: {tokens: 5000000000, turns: 7}
  subtasks:
  - {name: words, executor: shell, task: "cat words.txt"}
  - {name: verse, task: Use these words., dependsOn: [words], answer: {type: string}}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: research-swarm, namespace: lab}
spec:
  topology: mesh
  agentTemplate: {llm: {}}
  tools: [{name: docs, url: "http://docs:8080/mcp"}]
