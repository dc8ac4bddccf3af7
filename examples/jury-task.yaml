# Each agent of jury-cluster.yaml works out an answer. The answer of at least two of them is the result.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmTask
metadata: {name: prime}
spec:
  executor: llm
  strategy: consensus
  task: Is 391 a prime number? Try the primes below 20 as divisors.
  answer:
    type: object
    required: [prime]
    additionalProperties: false
    properties: {prime: {type: boolean}}
