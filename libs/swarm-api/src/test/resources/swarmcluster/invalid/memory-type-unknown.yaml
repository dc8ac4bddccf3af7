# expect: spec.memory.type: Unsupported value: "mysql": supported values: "etcd", "hazelcast", "redis"
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata:
  name: wrong
spec:
  topology: mesh
  memory:
    type: mysql
