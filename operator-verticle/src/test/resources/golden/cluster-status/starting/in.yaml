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
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: research-swarm-hivemind, namespace: lab}
