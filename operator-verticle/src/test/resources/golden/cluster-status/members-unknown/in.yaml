apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmCluster
metadata: {name: research-swarm, namespace: lab, uid: 11111111-1111-1111-1111-111111111111, generation: 1}
spec:
  topology: hierarchical        # mesh, hierarchical, ring, star
  queenMode: distributed        # centralized, distributed
  strategy: adaptive            # parallel, sequential, adaptive, consensus
  consensusThreshold: 0.66      # For consensus decisions
  
  hiveMind:
    enabled: true
    databaseSize: 10Gi
    replicas: 5
    syncInterval: 30s
    backupEnabled: true
    backupInterval: 1h
    
  autoscaling:
    enabled: true
    minAgents: 3
    maxAgents: 20
    targetUtilization: 80
    topologyRatios:             # Maintain agent type ratios
      coordinator: 10           # 10% coordinators
      researcher: 30            # 30% researchers
      coder: 40                 # 40% coders
      analyst: 20               # 20% analysts
    metrics:
    - type: custom
      name: task_queue_depth
      target: "10"
      
  memory:
    type: redis                 # redis, hazelcast, etcd
    size: 2Gi
    replication: 3
    persistence: true
    cachePolicy: LRU
    compression: true
    
  monitoring:
    enabled: true
    metricsPort: 9090
    dashboardEnabled: true
    alertRules:
    - name: high-task-failure
      expression: |
        rate(swarm_task_failures_total[5m]) > 0.1
      duration: 5m
      severity: critical
  replicas: 3
status:
  mesh: {term: 1, epoch: 1, connectedAgents: {coder: 3}, voters: [research-swarm-hivemind-0, research-swarm-hivemind-1, research-swarm-hivemind-2]}
  conditions:
  - {type: HiveMindReady, status: "True", reason: x, message: m, observedGeneration: 1, lastTransitionTime: "2026-01-01T00:00:00Z"}
  - {type: AgentsReady, status: "True", reason: x, message: m, observedGeneration: 1, lastTransitionTime: "2026-01-01T00:00:00Z"}
  - {type: Ready, status: "True", reason: AllReady, message: m, observedGeneration: 1, lastTransitionTime: "2026-01-01T00:00:00Z"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: research-swarm-hivemind, namespace: lab}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: research-swarm-hivemind-group, namespace: lab}
data: {groupId: 11111111-1111-1111-1111-111111111111, epoch: "1", state: Established, founders: "0,1,2"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: research-swarm-operator, namespace: lab}
status: {readyReplicas: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: research-swarm-memory-gateway, namespace: lab}
status: {readyReplicas: 1}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: research-swarm-coder-0
  namespace: lab
  ownerReferences: [{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, name: research-swarm, uid: 11111111-1111-1111-1111-111111111111, controller: true}]
spec: {type: coder}
status: {running: 0}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: research-swarm-coordinator-0
  namespace: lab
  ownerReferences: [{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, name: research-swarm, uid: 11111111-1111-1111-1111-111111111111, controller: true}]
spec: {type: coordinator}
status: {running: 0}
---
apiVersion: swarm.claudeflow.io/v1alpha1
kind: SwarmAgent
metadata:
  name: research-swarm-researcher-0
  namespace: lab
  ownerReferences: [{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, name: research-swarm, uid: 11111111-1111-1111-1111-111111111111, controller: true}]
spec: {type: researcher}
status: {running: 0}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: research-swarm-autoscaler, namespace: lab}
status: {readyReplicas: 1}
