apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: ml-trainer}
spec:
  topology: star
  replicas: 0
  hiveMind: {replicas: 1}
  memory: {replication: 1, persistence: true}
  neural: {acceleration: cpu}
  persistentVolumes:
  - {name: datasets, size: 1Gi, mountPath: /data}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: coordinator}
spec: {type: coordinator}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: trainer-0}
spec: {type: trainer}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: trainer-1}
spec: {type: trainer}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: validator}
spec: {type: validator}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata: {name: optimizer}
spec: {type: optimizer}
