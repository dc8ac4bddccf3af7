# Each agent of jury-cluster.yaml works out an answer. The answer of at least two of them is the result.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: prime}
spec:
  executor: llm
  strategy: consensus
  tools: [shell]
  task: Is 1000003 a prime number? Check it with the command `factor` in the shell.
  answer:
    type: object
    required: [prime]
    additionalProperties: false
    properties: {prime: {type: boolean}}
