# Three agents and a shared memory, for a cluster on a laptop. The hive-mind and the memory have only one copy each.
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: small
spec:
  topology: mesh
  replicas: 3
  hiveMind: {replicas: 1}
  memory: {replication: 1, persistence: true}
  neural: {enabled: false}
