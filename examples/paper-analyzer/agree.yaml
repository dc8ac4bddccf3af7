apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: agree}
spec:
  executor: llm
  strategy: consensus
  tools: [findings]
  budget: {tokens: 100000, turns: 10}
  parameters:
    question: Does a cache usually reduce the latency of a service?
  task: Search the findings with recall_findings, and give your verdict on the question from them alone.
  answer:
    type: object
    required: [verdict]
    additionalProperties: false
    properties:
      verdict: {enum: ["yes", "no", unclear]}
